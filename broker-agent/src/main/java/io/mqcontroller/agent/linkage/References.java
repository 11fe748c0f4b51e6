package io.mqcontroller.agent.linkage;

import java.util.LinkedHashSet;
import java.util.Set;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.Handle;
import org.objectweb.asm.Label;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;

/** Collects the classes and members outside the JDK that the code of one class refers to. */
final class References extends MethodVisitor {
    private final Set<String> types = new LinkedHashSet<>();
    private final Set<Use> uses = new LinkedHashSet<>();

    /** @param onInterface whether the compiler saw an interface as the owner; false for all fields */
    record Use(String owner, String name, String descriptor, boolean isStatic, boolean onInterface) {}

    private References() {
        super(Opcodes.ASM9);
    }

    static References of(byte[] classFile) {
        References found = new References();
        ClassReader reader = new ClassReader(classFile);
        found.addType(Type.getObjectType(reader.getSuperName()));
        for (String implemented : reader.getInterfaces()) {
            found.addType(Type.getObjectType(implemented));
        }
        reader.accept(
                new ClassVisitor(Opcodes.ASM9) {
                    @Override
                    public MethodVisitor visitMethod(
                            int access, String name, String type, String generic, String[] thrown) {
                        return found;
                    }
                },
                ClassReader.SKIP_DEBUG | ClassReader.SKIP_FRAMES);
        return found;
    }

    Set<String> types() {
        return types;
    }

    Set<Use> uses() {
        return uses;
    }

    @Override
    public void visitFieldInsn(int opcode, String owner, String name, String descriptor) {
        add(owner, name, descriptor, opcode == Opcodes.GETSTATIC || opcode == Opcodes.PUTSTATIC, false);
    }

    @Override
    public void visitMethodInsn(int opcode, String owner, String name, String descriptor, boolean onInterface) {
        add(owner, name, descriptor, opcode == Opcodes.INVOKESTATIC, onInterface);
    }

    @Override
    public void visitInvokeDynamicInsn(String name, String descriptor, Handle bootstrap, Object... arguments) {
        if (bootstrap.getOwner().equals("java/lang/invoke/LambdaMetafactory")) {
            Handle target = (Handle) arguments[1];
            boolean isStatic = target.getTag() == Opcodes.H_INVOKESTATIC;
            add(target.getOwner(), target.getName(), target.getDesc(), isStatic, target.isInterface());
            String implemented = Type.getReturnType(descriptor).getInternalName();
            add(implemented, name, ((Type) arguments[0]).getDescriptor(), false, true);
        }
    }

    @Override
    public void visitTypeInsn(int opcode, String type) {
        addType(Type.getObjectType(type));
    }

    @Override
    public void visitLdcInsn(Object value) {
        if (value instanceof Type type) {
            addType(type);
        }
    }

    @Override
    public void visitTryCatchBlock(Label start, Label end, Label handler, String caught) {
        if (caught != null) {
            addType(Type.getObjectType(caught));
        }
    }

    private void add(String owner, String name, String descriptor, boolean isStatic, boolean onInterface) {
        if (!owner.startsWith("[") && !ClassFiles.isOfJdk(owner)) {
            types.add(owner);
            uses.add(new Use(owner, name, descriptor, isStatic, onInterface));
        }
    }

    private void addType(Type type) {
        Type element = type.getSort() == Type.ARRAY ? type.getElementType() : type;
        if (element.getSort() == Type.OBJECT && !ClassFiles.isOfJdk(element.getInternalName())) {
            types.add(element.getInternalName());
        }
    }
}
