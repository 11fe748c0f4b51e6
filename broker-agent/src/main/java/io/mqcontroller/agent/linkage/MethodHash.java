package io.mqcontroller.agent.linkage;

import java.util.HashSet;
import java.util.Set;
import java.util.zip.CRC32;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.Handle;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;

/** Hashes the instructions of a method and of its lambdas. Line numbers, variable names and the rest of its class do not count. */
@NullMarked
public final class MethodHash {
    private final ClassFiles files;
    private final Set<String> open = new HashSet<>();

    private MethodHash(ClassFiles files) {
        this.files = files;
    }

    public static String of(ClassFiles files, Member method) {
        return new MethodHash(files).hash(method.owner(), method.name(), method.descriptor());
    }

    /** Copies the method into a class of its own, whose constant pool depends on nothing else. */
    private String hash(String owner, String name, String descriptor) {
        ClassWriter copy = new ClassWriter(0);
        copy.visit(Opcodes.V17, 0, "Copy", null, "java/lang/Object", null);
        ClassVisitor filter = new ClassVisitor(Opcodes.ASM9) {
            @Override
            public @Nullable MethodVisitor visitMethod(
                    int access, String its, String type, @Nullable String generic, String @Nullable [] thrown) {
                return its.equals(name) && type.equals(descriptor)
                        ? new StableNames(copy.visitMethod(access, "copy", type, null, null))
                        : null;
            }
        };
        if (open.add(owner + name + descriptor)) {
            files.bytes(owner)
                    .ifPresent(bytes ->
                            new ClassReader(bytes).accept(filter, ClassReader.SKIP_DEBUG | ClassReader.SKIP_FRAMES));
        }
        CRC32 checksum = new CRC32();
        checksum.update(copy.toByteArray());
        return String.format("%08x", checksum.getValue());
    }

    /** Names lambdas and accessors by their hashes, because the compiler numbers them through the whole class. */
    private final class StableNames extends MethodVisitor {
        StableNames(MethodVisitor next) {
            super(Opcodes.ASM9, next);
        }

        @Override
        public void visitMethodInsn(int opcode, String owner, String name, String descriptor, boolean onInterface) {
            super.visitMethodInsn(opcode, owner, stable(owner, name, descriptor), descriptor, onInterface);
        }

        @Override
        public void visitInvokeDynamicInsn(String name, String descriptor, Handle factory, Object... arguments) {
            Object[] renamed = arguments.clone();
            for (int i = 0; i < renamed.length; i++) {
                if (renamed[i] instanceof Handle target) {
                    renamed[i] = target.getOwner() + stable(target.getOwner(), target.getName(), target.getDesc());
                }
            }
            super.visitInvokeDynamicInsn(name, descriptor, factory, renamed);
        }

        private String stable(String owner, String name, String descriptor) {
            return name.contains("$") ? hash(owner, name, descriptor) : name;
        }
    }
}
