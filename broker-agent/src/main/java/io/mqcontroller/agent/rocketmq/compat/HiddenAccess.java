package io.mqcontroller.agent.rocketmq.compat;

import io.mqcontroller.agent.linkage.Member;
import io.mqcontroller.agent.rocketmq.compat.CompatibilityTable.Hidden;
import java.lang.invoke.MethodType;
import java.lang.reflect.AccessibleObject;
import java.lang.reflect.Field;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** Reads, writes and calls the hidden members of the {@link CompatibilityTable}, through handles that are resolved once. */
final class HiddenAccess {
    private static final Map<Hidden, AccessibleObject> HANDLES = new ConcurrentHashMap<>();

    private HiddenAccess() {}

    /** Resolves the handles now; returns a sentence for each that the JVM does not give. */
    static List<String> resolveAll(List<Hidden> members) {
        List<String> problems = new ArrayList<>();
        for (Hidden member : members) {
            try {
                handle(member);
            } catch (IllegalStateException e) {
                problems.add(e.getMessage());
            }
        }
        return problems;
    }

    static Object get(Hidden field, Object target) {
        try {
            return ((Field) handle(field)).get(target);
        } catch (IllegalAccessException e) {
            throw unusable(field, e);
        }
    }

    static void set(Hidden field, Object target, Object value) {
        try {
            ((Field) handle(field)).set(target, value);
        } catch (IllegalAccessException e) {
            throw unusable(field, e);
        }
    }

    static void call(Hidden method, Object target, Object... arguments) {
        resultOf(method, target, arguments);
    }

    static Object resultOf(Hidden method, Object target, Object... arguments) {
        try {
            return ((Method) handle(method)).invoke(target, arguments);
        } catch (IllegalAccessException e) {
            throw unusable(method, e);
        } catch (InvocationTargetException e) {
            throw new IllegalStateException(method.member + " failed: " + e.getCause(), e.getCause());
        }
    }

    private static AccessibleObject handle(Hidden member) {
        // Each message comes here, and computeIfAbsent may lock even for a key that is present.
        AccessibleObject known = HANDLES.get(member);
        return known != null ? known : HANDLES.computeIfAbsent(member, HiddenAccess::resolve);
    }

    private static AccessibleObject resolve(Hidden hidden) {
        ClassLoader loader = HiddenAccess.class.getClassLoader();
        try {
            Class<?> owner = Class.forName((Requirement.ROCKETMQ + hidden.owner).replace('/', '.'), false, loader);
            AccessibleObject handle = hidden.descriptor.startsWith("(")
                    ? owner.getDeclaredMethod(
                            hidden.member,
                            MethodType.fromMethodDescriptorString(hidden.descriptor, loader)
                                    .parameterArray())
                    : owner.getDeclaredField(hidden.member);
            handle.setAccessible(true);
            return handle;
        } catch (ReflectiveOperationException | LinkageError | RuntimeException e) {
            throw unusable(hidden, e);
        }
    }

    private static IllegalStateException unusable(Hidden hidden, Throwable cause) {
        return new IllegalStateException(
                Member.describe(hidden.owner, hidden.member, hidden.descriptor) + " cannot be used: " + cause, cause);
    }
}
