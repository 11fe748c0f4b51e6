package io.mqcontroller.raft.compatibility;

import java.lang.reflect.Field;

/** Reads a private constant whose effect only a whole process would show, such as an exit code. */
public final class Constants {
    private Constants() {}

    public static Object read(Class<?> owner, String name) throws ReflectiveOperationException {
        Field field = owner.getDeclaredField(name);
        field.setAccessible(true);
        return field.get(null);
    }
}
