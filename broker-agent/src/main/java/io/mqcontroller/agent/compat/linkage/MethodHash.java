package io.mqcontroller.agent.compat.linkage;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.lang.classfile.ClassModel;
import java.lang.classfile.CodeElement;
import java.lang.classfile.Instruction;
import java.lang.classfile.Label;
import java.lang.classfile.MethodModel;
import java.lang.classfile.constantpool.ClassEntry;
import java.lang.classfile.constantpool.MemberRefEntry;
import java.lang.classfile.constantpool.MethodHandleEntry;
import java.lang.classfile.instruction.BranchInstruction;
import java.lang.classfile.instruction.ConstantInstruction;
import java.lang.classfile.instruction.ExceptionCatch;
import java.lang.classfile.instruction.FieldInstruction;
import java.lang.classfile.instruction.IncrementInstruction;
import java.lang.classfile.instruction.InvokeDynamicInstruction;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.classfile.instruction.LabelTarget;
import java.lang.classfile.instruction.LoadInstruction;
import java.lang.classfile.instruction.LookupSwitchInstruction;
import java.lang.classfile.instruction.NewMultiArrayInstruction;
import java.lang.classfile.instruction.NewObjectInstruction;
import java.lang.classfile.instruction.NewPrimitiveArrayInstruction;
import java.lang.classfile.instruction.NewReferenceArrayInstruction;
import java.lang.classfile.instruction.StoreInstruction;
import java.lang.classfile.instruction.SwitchCase;
import java.lang.classfile.instruction.TableSwitchInstruction;
import java.lang.classfile.instruction.TypeCheckInstruction;
import java.lang.constant.ClassDesc;
import java.lang.constant.ConstantDesc;
import java.lang.constant.MethodTypeDesc;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.zip.CRC32;
import org.jspecify.annotations.NullMarked;

/**
 * Hashes the instructions of a method and of its lambdas. Line numbers, variable names and the rest of its class do not count, so an
 * instruction is hashed with the names that it refers to, and not with their indexes in the constant pool.
 */
@NullMarked
public final class MethodHash {
    private final ClassFiles files;
    private final Set<String> open;
    private final Map<Label, Integer> labels = new HashMap<>();

    private MethodHash(ClassFiles files, Set<String> open) {
        this.files = files;
        this.open = open;
    }

    public static String of(ClassFiles files, Member method) {
        return new MethodHash(files, new HashSet<>()).hash(method.owner(), method.name(), method.descriptor());
    }

    private String hash(String owner, String name, String descriptor) {
        List<Object> parts = new ArrayList<>();
        if (open.add(owner + name + descriptor)) {
            for (MethodModel method :
                    files.model(owner).map(ClassModel::methods).orElse(List.of())) {
                if (method.methodName().equalsString(name)
                        && method.methodType().equalsString(descriptor)) {
                    parts.add(List.of(method.flags().flagsMask(), descriptor));
                    method.code().ifPresent(code -> code.forEach(element -> parts.add(describe(element))));
                }
            }
        }
        CRC32 checksum = new CRC32();
        checksum.update(parts.toString().getBytes(UTF_8));
        return String.format("%08x", checksum.getValue());
    }

    private List<Object> describe(CodeElement element) {
        return switch (element) {
            // The opcode of a constant depends on the size of the pool.
            case ConstantInstruction constant -> List.of(constant.typeKind(), describe(constant.constantValue()));
            case Instruction instruction -> List.of(instruction.opcode().bytecode(), operandsOf(instruction));
            case LabelTarget target -> List.of(numberOf(target.label()));
            case ExceptionCatch handler ->
                List.of(
                        numberOf(handler.tryStart()),
                        numberOf(handler.tryEnd()),
                        numberOf(handler.handler()),
                        handler.catchType().map(ClassEntry::asInternalName).orElse(""));
            default -> List.of();
        };
    }

    private Object operandsOf(Instruction instruction) {
        return switch (instruction) {
            case FieldInstruction access -> describe(access.field());
            case InvokeInstruction call -> describe(call.method());
            case InvokeDynamicInstruction call ->
                List.of(call.name().stringValue(), call.type().stringValue(), argumentsOf(call));
            case LoadInstruction load -> load.slot();
            case StoreInstruction store -> store.slot();
            case IncrementInstruction increment -> List.of(increment.slot(), increment.constant());
            case BranchInstruction branch -> numberOf(branch.target());
            case LookupSwitchInstruction choice -> describe(choice.cases(), choice.defaultTarget());
            case TableSwitchInstruction choice -> describe(choice.cases(), choice.defaultTarget());
            case TypeCheckInstruction check -> check.type().asInternalName();
            case NewObjectInstruction creation -> creation.className().asInternalName();
            case NewReferenceArrayInstruction creation ->
                creation.componentType().asInternalName();
            case NewPrimitiveArrayInstruction creation -> creation.typeKind();
            case NewMultiArrayInstruction creation ->
                List.of(creation.arrayType().asInternalName(), creation.dimensions());
            default -> "";
        };
    }

    private List<String> argumentsOf(InvokeDynamicInstruction call) {
        return call.invokedynamic().bootstrap().arguments().stream()
                .map(argument -> argument instanceof MethodHandleEntry target
                        ? describe(target.reference())
                        : describe(argument.constantValue()))
                .toList();
    }

    /** Names lambdas and accessors by their hashes, because the compiler numbers them through the whole class. */
    private String describe(MemberRefEntry member) {
        String owner = member.owner().asInternalName();
        String name = member.name().stringValue();
        String descriptor = member.type().stringValue();
        boolean numbered = name.contains("$") && descriptor.startsWith("(");
        return owner + "." + (numbered ? new MethodHash(files, open).hash(owner, name, descriptor) : name) + descriptor;
    }

    private List<Object> describe(List<SwitchCase> cases, Label otherwise) {
        return List.of(
                cases.stream()
                        .map(one -> one.caseValue() + ":" + numberOf(one.target()))
                        .toList(),
                numberOf(otherwise));
    }

    private static String describe(ConstantDesc constant) {
        return switch (constant) {
            case ClassDesc type -> type.descriptorString();
            case MethodTypeDesc type -> type.descriptorString();
            case Integer _, Long _, Float _, Double _, String _ -> constant.toString();
            default -> "null";
        };
    }

    private int numberOf(Label label) {
        return labels.computeIfAbsent(label, _ -> labels.size());
    }
}
