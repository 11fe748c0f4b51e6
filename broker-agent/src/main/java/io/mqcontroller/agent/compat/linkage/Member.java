package io.mqcontroller.agent.compat.linkage;

import java.lang.classfile.ClassFile;
import java.lang.constant.ClassDesc;
import java.lang.constant.MethodTypeDesc;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Describes a field, method or constructor.
 *
 * @param access the JVM's access flags
 * @param constant the value of a field that the compiler copies into its users
 */
public record Member(String owner, String name, String descriptor, int access, Optional<Object> constant) {
    public boolean isMethod() {
        return descriptor.startsWith("(");
    }

    public boolean isStatic() {
        return has(ClassFile.ACC_STATIC);
    }

    public boolean hasCode() {
        return isMethod() && !has(ClassFile.ACC_ABSTRACT | ClassFile.ACC_NATIVE);
    }

    /** Formats a method for lists, as in {@code Store.load(int)}. */
    public String signature() {
        return simpleName(owner) + "." + name + parametersOf(descriptor);
    }

    private static String parametersOf(String descriptor) {
        return MethodTypeDesc.ofDescriptor(descriptor).parameterList().stream()
                .map(ClassDesc::displayName)
                .collect(Collectors.joining(", ", "(", ")"));
    }

    boolean has(int flags) {
        return (access & flags) != 0;
    }

    /** Whether a class in another package can override it, were it not final. */
    boolean isInherited() {
        return isMethod()
                && !name.startsWith("<")
                && !isStatic()
                && has(ClassFile.ACC_PUBLIC | ClassFile.ACC_PROTECTED);
    }

    /** Formats a member for people, as in {@code method boolean Store.load(int)}. */
    public static String describe(String owner, String name, String descriptor) {
        if (!descriptor.startsWith("(")) {
            return "field " + ClassDesc.ofDescriptor(descriptor).displayName() + " " + simpleName(owner) + "." + name;
        }
        String parameters = parametersOf(descriptor);
        return name.equals("<init>")
                ? "constructor " + simpleName(owner) + parameters
                : "method "
                        + MethodTypeDesc.ofDescriptor(descriptor).returnType().displayName() + " " + simpleName(owner)
                        + "." + name + parameters;
    }

    public static String simpleName(String type) {
        return type.substring(type.lastIndexOf('/') + 1);
    }

    @Override
    public String toString() {
        return describe(owner, name, descriptor);
    }
}
