package io.mqcontroller.agent.simulation;

import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.util.List;

/** Reaches the private members of agents and controllers, for mutants that no event or setting can express. */
final class Reflection {
    private Reflection() {}

    static Object field(Object target, String name) {
        try {
            return opened(target, name).get(target);
        } catch (ReflectiveOperationException e) {
            throw new LinkageError(e.getMessage(), e);
        }
    }

    static void setField(Object target, String name, Object value) {
        try {
            opened(target, name).set(target, value);
        } catch (ReflectiveOperationException e) {
            throw new LinkageError(e.getMessage(), e);
        }
    }

    private static Field opened(Object target, String name) throws NoSuchFieldException {
        Field field = target.getClass().getDeclaredField(name);
        field.setAccessible(true);
        return field;
    }

    static Object call(Object target, String name, List<Class<?>> types, Object... arguments) {
        try {
            Method method = target.getClass().getDeclaredMethod(name, types.toArray(Class[]::new));
            method.setAccessible(true);
            return method.invoke(target, arguments);
        } catch (ReflectiveOperationException e) {
            throw new LinkageError(e.getMessage(), e);
        }
    }
}
