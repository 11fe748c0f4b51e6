package io.mqcontroller.agent.rocketmq.compat;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.FieldVisitor;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;

/** Serves the class files of the tests' RocketMQ, changed as a later release might change them. */
final class DoctoredRelease extends ClassLoader {
    private final Map<String, Optional<byte[]>> changed = new HashMap<>();

    DoctoredRelease() {
        super(DoctoredRelease.class.getClassLoader());
    }

    @Override
    public InputStream getResourceAsStream(String name) {
        return changed.containsKey(name)
                ? changed.get(name).map(ByteArrayInputStream::new).orElse(null)
                : super.getResourceAsStream(name);
    }

    DoctoredRelease withoutClass(String type) {
        changed.put(fileOf(type), Optional.empty());
        return this;
    }

    DoctoredRelease withoutCode(String type) {
        return rewrite(type, ClassReader.SKIP_CODE, UnaryOperator.identity());
    }

    DoctoredRelease without(String type, String member) {
        return rewrite(type, 0, next -> new ClassVisitor(Opcodes.ASM9, next) {
            @Override
            public FieldVisitor visitField(int access, String name, String descriptor, String generic, Object value) {
                return name.equals(member) ? null : super.visitField(access, name, descriptor, generic, value);
            }

            @Override
            public MethodVisitor visitMethod(
                    int access, String name, String descriptor, String generic, String[] thrown) {
                return name.equals(member) ? null : super.visitMethod(access, name, descriptor, generic, thrown);
            }
        });
    }

    DoctoredRelease withAccess(String type, String method, int newAccess) {
        return rewrite(type, 0, next -> new ClassVisitor(Opcodes.ASM9, next) {
            @Override
            public MethodVisitor visitMethod(
                    int access, String name, String descriptor, String generic, String[] thrown) {
                return super.visitMethod(name.equals(method) ? newAccess : access, name, descriptor, generic, thrown);
            }
        });
    }

    /** @param constant null: none */
    DoctoredRelease with(String type, int access, String member, String descriptor, Object constant) {
        return rewrite(type, 0, next -> new ClassVisitor(Opcodes.ASM9, next) {
            @Override
            public void visitEnd() {
                if (descriptor.startsWith("(")) {
                    visitMethod(access, member, descriptor, null, null).visitEnd();
                } else {
                    visitField(access, member, descriptor, null, constant).visitEnd();
                }
                super.visitEnd();
            }
        });
    }

    private DoctoredRelease rewrite(String type, int options, UnaryOperator<ClassVisitor> change) {
        ClassWriter writer = new ClassWriter(0);
        try (InputStream in = getResourceAsStream(fileOf(type))) {
            new ClassReader(in).accept(change.apply(writer), options);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        changed.put(fileOf(type), Optional.of(writer.toByteArray()));
        return this;
    }

    private static String fileOf(String type) {
        return Requirement.ROCKETMQ + type + ".class";
    }
}
