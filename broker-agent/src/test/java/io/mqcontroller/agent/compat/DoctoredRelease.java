package io.mqcontroller.agent.compat;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.lang.classfile.AccessFlags;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassFile.ConstantPoolSharingOption;
import java.lang.classfile.ClassTransform;
import java.lang.classfile.CodeModel;
import java.lang.classfile.FieldModel;
import java.lang.classfile.MethodModel;
import java.lang.classfile.MethodTransform;
import java.lang.classfile.attribute.ConstantValueAttribute;
import java.lang.constant.ClassDesc;
import java.lang.constant.ConstantDesc;
import java.lang.constant.MethodTypeDesc;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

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

    /** Also drops the constants of the code. */
    DoctoredRelease withoutCode(String type) {
        return rewrite(
                type,
                ConstantPoolSharingOption.NEW_POOL,
                ClassTransform.transformingMethods(MethodTransform.dropping(CodeModel.class::isInstance)));
    }

    DoctoredRelease without(String type, String member) {
        return rewrite(type, ClassTransform.dropping(element -> switch (element) {
            case FieldModel field -> field.fieldName().equalsString(member);
            case MethodModel method -> method.methodName().equalsString(member);
            default -> false;
        }));
    }

    DoctoredRelease withAccess(String type, String name, int newAccess) {
        return rewrite(type, (builder, element) -> {
            if (element instanceof MethodModel method && method.methodName().equalsString(name)) {
                builder.withMethod(
                        method.methodName(),
                        method.methodType(),
                        newAccess,
                        copy -> method.elementStream()
                                .filter(part -> !(part instanceof AccessFlags))
                                .filter(part -> !(part instanceof CodeModel) || (newAccess & ClassFile.ACC_STATIC) == 0)
                                .forEach(copy));
            } else {
                builder.with(element);
            }
        });
    }

    /** @param constant null: none */
    DoctoredRelease with(String type, int access, String member, String descriptor, ConstantDesc constant) {
        return rewrite(type, ClassTransform.endHandler(builder -> {
            if (descriptor.startsWith("(")) {
                builder.withMethod(member, MethodTypeDesc.ofDescriptor(descriptor), access, _ -> {});
            } else {
                builder.withField(member, ClassDesc.ofDescriptor(descriptor), field -> {
                    field.withFlags(access);
                    if (constant != null) {
                        field.with(ConstantValueAttribute.of(constant));
                    }
                });
            }
        }));
    }

    private DoctoredRelease rewrite(String type, ClassTransform change) {
        return rewrite(type, ConstantPoolSharingOption.SHARED_POOL, change);
    }

    private DoctoredRelease rewrite(String type, ConstantPoolSharingOption pool, ClassTransform change) {
        ClassFile files = ClassFile.of(pool);
        try (InputStream in = getResourceAsStream(fileOf(type))) {
            changed.put(fileOf(type), Optional.of(files.transformClass(files.parse(in.readAllBytes()), change)));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return this;
    }

    private static String fileOf(String type) {
        return Requirement.ROCKETMQ + type + ".class";
    }
}
