package io.mqcontroller.agent.compat.linkage;

import java.lang.classfile.ClassModel;
import java.lang.classfile.CodeElement;
import java.lang.classfile.MethodModel;
import java.lang.classfile.Opcode;
import java.lang.classfile.constantpool.ClassEntry;
import java.lang.classfile.constantpool.InterfaceMethodRefEntry;
import java.lang.classfile.constantpool.LoadableConstantEntry;
import java.lang.classfile.constantpool.MemberRefEntry;
import java.lang.classfile.constantpool.MethodHandleEntry;
import java.lang.classfile.constantpool.MethodTypeEntry;
import java.lang.classfile.instruction.ConstantInstruction.LoadConstantInstruction;
import java.lang.classfile.instruction.ExceptionCatch;
import java.lang.classfile.instruction.FieldInstruction;
import java.lang.classfile.instruction.InvokeDynamicInstruction;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.classfile.instruction.NewObjectInstruction;
import java.lang.classfile.instruction.NewReferenceArrayInstruction;
import java.lang.classfile.instruction.TypeCheckInstruction;
import java.lang.constant.ClassDesc;
import java.lang.invoke.MethodHandleInfo;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.NullMarked;

/** Collects the classes and members outside the JDK that the code of one class refers to. */
@NullMarked
final class References {
    private static final ClassDesc LAMBDA_FACTORY = ClassDesc.of("java.lang.invoke.LambdaMetafactory");

    private final Set<String> types = new LinkedHashSet<>();
    private final Set<Use> uses = new LinkedHashSet<>();

    /** @param onInterface whether the compiler saw an interface as the owner; false for all fields */
    record Use(String owner, String name, String descriptor, boolean isStatic, boolean onInterface) {}

    private References() {}

    static References of(ClassModel type) {
        References found = new References();
        type.superclass().ifPresent(found::addType);
        type.interfaces().forEach(found::addType);
        for (MethodModel method : type.methods()) {
            method.code().ifPresent(code -> code.forEach(found::add));
        }
        return found;
    }

    Set<String> types() {
        return types;
    }

    Set<Use> uses() {
        return uses;
    }

    private void add(CodeElement element) {
        switch (element) {
            case FieldInstruction access ->
                add(access.field(), access.opcode() == Opcode.GETSTATIC || access.opcode() == Opcode.PUTSTATIC);
            case InvokeInstruction call -> add(call.method(), call.opcode() == Opcode.INVOKESTATIC);
            case InvokeDynamicInstruction call
            when call.bootstrapMethod().owner().equals(LAMBDA_FACTORY) -> addLambda(call);
            case NewObjectInstruction creation -> addType(creation.className());
            case NewReferenceArrayInstruction creation -> addType(creation.componentType());
            case TypeCheckInstruction check -> addType(check.type());
            case LoadConstantInstruction load
            when load.constantEntry() instanceof ClassEntry literal -> addType(literal);
            case ExceptionCatch handler -> handler.catchType().ifPresent(this::addType);
            default -> {}
        }
    }

    /** A lambda uses its target, and the method of the interface that it implements. */
    private void addLambda(InvokeDynamicInstruction call) {
        List<LoadableConstantEntry> arguments = call.invokedynamic().bootstrap().arguments();
        MethodHandleEntry target = (MethodHandleEntry) arguments.get(1);
        add(target.reference(), target.kind() == MethodHandleInfo.REF_invokeStatic);
        String descriptor =
                ((MethodTypeEntry) arguments.getFirst()).descriptor().stringValue();
        add(new Use(internalName(call.typeSymbol().returnType()), call.name().stringValue(), descriptor, false, true));
    }

    private void add(MemberRefEntry member, boolean isStatic) {
        add(new Use(
                member.owner().asInternalName(),
                member.name().stringValue(),
                member.type().stringValue(),
                isStatic,
                member instanceof InterfaceMethodRefEntry));
    }

    private void add(Use use) {
        if (!use.owner().startsWith("[") && !ClassFiles.isOfJdk(use.owner())) {
            types.add(use.owner());
            uses.add(use);
        }
    }

    private void addType(ClassEntry type) {
        ClassDesc element = type.asSymbol();
        while (element.isArray()) {
            element = element.componentType();
        }
        if (element.isClassOrInterface() && !ClassFiles.isOfJdk(internalName(element))) {
            types.add(internalName(element));
        }
    }

    private static String internalName(ClassDesc type) {
        String descriptor = type.descriptorString();
        return descriptor.substring(1, descriptor.length() - 1);
    }
}
