package io.mqcontroller.agent.compat;

import io.mqcontroller.agent.compat.CompatibilityTable.Hidden;
import io.mqcontroller.agent.compat.linkage.Member;
import java.lang.invoke.MethodType;
import java.lang.reflect.AccessibleObject;
import java.lang.reflect.Field;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/** Reads, writes and calls the hidden members of the {@link CompatibilityTable}, through handles that are resolved once. */
final class HiddenAccess {
    private static final Map<Hidden, AccessibleObject> HANDLES = new ConcurrentHashMap<>();

    private HiddenAccess() {}

    /** Resolves the handle now; returns a sentence if the JVM does not give it. */
    static Optional<String> resolveNow(Hidden member) {
        try {
            handle(member);
            return Optional.empty();
        } catch (IllegalStateException e) {
            return Optional.of(e.getMessage());
        }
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
            throw new IllegalStateException(method.names.get(0) + " failed: " + e.getCause(), e.getCause());
        }
    }

    private static AccessibleObject handle(Hidden member) {
        // Each message comes here, and computeIfAbsent may lock even for a key that is present.
        AccessibleObject known = HANDLES.get(member);
        return known != null ? known : HANDLES.computeIfAbsent(member, HiddenAccess::resolve);
    }

    private static AccessibleObject resolve(Hidden hidden) {
        for (String earlier : hidden.names.subList(0, hidden.names.size() - 1)) {
            try {
                return resolve(hidden, earlier);
            } catch (IllegalStateException renamed) {
                // The next name is tried.
            }
        }
        return resolve(hidden, hidden.names.get(hidden.names.size() - 1));
    }

    private static AccessibleObject resolve(Hidden hidden, String name) {
        ClassLoader loader = HiddenAccess.class.getClassLoader();
        try {
            Class<?> owner = Class.forName((Requirement.ROCKETMQ + hidden.owner).replace('/', '.'), false, loader);
            AccessibleObject handle = hidden.descriptor.startsWith("(")
                    ? owner.getDeclaredMethod(
                            name,
                            MethodType.fromMethodDescriptorString(hidden.descriptor, loader)
                                    .parameterArray())
                    : owner.getDeclaredField(name);
            handle.setAccessible(true);
            return handle;
        } catch (ReflectiveOperationException | LinkageError | RuntimeException e) {
            throw unusable(hidden, e);
        }
    }

    private static IllegalStateException unusable(Hidden hidden, Throwable cause) {
        return new IllegalStateException(
                Member.describe(hidden.owner, hidden.names.get(0), hidden.descriptor) + " cannot be used: " + cause,
                cause);
    }
}
