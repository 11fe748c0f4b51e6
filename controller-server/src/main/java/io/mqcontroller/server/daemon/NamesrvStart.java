package io.mqcontroller.server.daemon;

import io.mqcontroller.shared.config.Secrets;
import java.lang.reflect.Field;
import java.lang.reflect.InvocationTargetException;
import java.util.Properties;
import org.jspecify.annotations.NullMarked;

/**
 * Starts RocketMQ's name server. Any client can read all keys of a name server's file, and have it rewrite that file, so a file with a
 * secret or with a controller's keys is withheld from the name server once it has read its own settings.
 */
@NullMarked
final class NamesrvStart {
    private static final String STARTUP = "org.apache.rocketmq.namesrv.NamesrvStartup";

    /** As RocketMQ's own launcher has it. */
    private static final int FAILED = -1;

    private NamesrvStart() {}

    /** Returns the running {@code NamesrvController}. RocketMQ's {@code main} would also start Apache's own controller. */
    static Object start(String[] args, boolean withController) throws ReflectiveOperationException {
        Class<?> startup = Class.forName(STARTUP);
        try {
            startup.getMethod("parseCommandlineAndConfigFile", String[].class).invoke(null, (Object) args);
            if (startup.getMethod("getProperties").invoke(null) instanceof Properties file
                    && (withController || hasSecret(file))) {
                file.clear();
                saveChangesElsewhere(startup);
            }
            return startup.getMethod("createAndStartNamesrvController").invoke(null);
        } catch (InvocationTargetException e) {
            e.printStackTrace(System.err);
            System.exit(FAILED);
            throw e;
        }
    }

    private static boolean hasSecret(Properties file) {
        return file.stringPropertyNames().stream().anyMatch(key -> Secrets.isSecret(key, file.getProperty(key)));
    }

    /** Restores the path of a name server without a file, which no start reads. */
    private static void saveChangesElsewhere(Class<?> startup) throws ReflectiveOperationException {
        Field field = startup.getDeclaredField("namesrvConfig");
        field.setAccessible(true);
        Class<?> config = field.getType();
        Object byDefault = config.getMethod("getConfigStorePath")
                .invoke(config.getConstructor().newInstance());
        config.getMethod("setConfigStorePath", String.class).invoke(field.get(null), byDefault);
    }
}
