package io.mqcontroller.agent.linkage;

import java.util.Arrays;
import java.util.Optional;
import java.util.stream.Collectors;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;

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
        return has(Opcodes.ACC_STATIC);
    }

    public boolean hasCode() {
        return isMethod() && !has(Opcodes.ACC_ABSTRACT | Opcodes.ACC_NATIVE);
    }

    /** Formats a method for lists, as in {@code Store.load(int)}. */
    public String signature() {
        return simpleName(owner) + "." + name + parametersOf(descriptor);
    }

    private static String parametersOf(String descriptor) {
        return Arrays.stream(Type.getArgumentTypes(descriptor))
                .map(Member::simpleName)
                .collect(Collectors.joining(", ", "(", ")"));
    }

    boolean has(int flags) {
        return (access & flags) != 0;
    }

    /** Whether a class in another package can override it, were it not final. */
    boolean isInherited() {
        return isMethod() && !name.startsWith("<") && !isStatic() && has(Opcodes.ACC_PUBLIC | Opcodes.ACC_PROTECTED);
    }

    /** Formats a member for people, as in {@code method boolean Store.load(int)}. */
    public static String describe(String owner, String name, String descriptor) {
        if (!descriptor.startsWith("(")) {
            return "field " + simpleName(Type.getType(descriptor)) + " " + simpleName(owner) + "." + name;
        }
        String parameters = parametersOf(descriptor);
        return name.equals("<init>")
                ? "constructor " + simpleName(owner) + parameters
                : "method " + simpleName(Type.getReturnType(descriptor)) + " " + simpleName(owner) + "." + name
                        + parameters;
    }

    public static String simpleName(String type) {
        return type.substring(type.lastIndexOf('/') + 1);
    }

    private static String simpleName(Type type) {
        return simpleName(type.getClassName().replace('.', '/'));
    }

    @Override
    public String toString() {
        return describe(owner, name, descriptor);
    }
}
