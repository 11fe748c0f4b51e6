package io.mqcontroller.agent.config;

import io.mqcontroller.shared.broker.BrokerDefaults;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Properties;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Finds values of {@code broker.conf} that RocketMQ can't read: it keeps its default then, without a word, so that a
 * broker that should sync each message does not.
 */
final class TypedValues {
    private TypedValues() {}

    /**
     * Spells names of choices as RocketMQ does, and tells what is no number or truth value.
     *
     * @param parts RocketMQ's configuration, with its defaults
     * @return a line for each value that counts otherwise than it is written
     */
    static List<String> settle(Properties conf, List<Object> parts) {
        List<String> notices = new ArrayList<>();
        for (String key : new TreeSet<>(conf.stringPropertyNames())) {
            for (Object part : parts) {
                getter(part, key)
                        .flatMap(getter -> settle(conf, key, part, getter))
                        .ifPresent(notices::add);
            }
        }
        return notices;
    }

    /**
     * Returns a value as RocketMQ spells it.
     *
     * @throws IllegalArgumentException if RocketMQ would ignore or misread it
     */
    static String require(String key, String value, List<Object> parts) {
        if (value.chars().anyMatch(Character::isISOControl)) {
            throw new IllegalArgumentException("the value of " + key + " has a control character; remove it");
        }
        Class<?> type = parts.stream()
                .flatMap(part -> getter(part, key).stream())
                .<Class<?>>map(Method::getReturnType)
                .findFirst()
                .orElse(String.class);
        return isReadable(value, type)
                ? value
                : choice(value, type).orElseThrow(() -> new IllegalArgumentException(key + " must be " + kind(type)));
    }

    private static Optional<String> choice(String written, Class<?> type) {
        return Stream.ofNullable(type.getEnumConstants())
                .flatMap(Arrays::stream)
                .map(Object::toString)
                .filter(choice -> letters(choice).equals(letters(written)))
                .findFirst();
    }

    private static Optional<String> settle(Properties conf, String key, Object part, Method getter) {
        String written = conf.getProperty(key);
        if (written.isEmpty() || isReadable(written, getter.getReturnType())) {
            return Optional.empty();
        }
        Optional<String> choice = choice(written, getter.getReturnType());
        if (choice.isPresent()) {
            conf.setProperty(key, choice.get());
            return Optional.of(key + "=" + written + " is read as " + choice.get()
                    + "; RocketMQ's own broker would ignore it, because it requires the exact name");
        }
        return Optional.of(key + "=" + written + " is ignored: expected " + kind(getter.getReturnType()) + "; using "
                + BrokerDefaults.of(key).orElseGet(() -> String.valueOf(byDefault(part, getter))));
    }

    private static boolean isReadable(String written, Class<?> type) {
        try {
            if (type == int.class) {
                Integer.parseInt(written);
            } else if (type == long.class) {
                Long.parseLong(written);
            } else if (type == double.class || type == float.class) {
                Double.parseDouble(written);
            } else if (type == boolean.class) {
                return written.equalsIgnoreCase("true") || written.equalsIgnoreCase("false");
            } else if (type.isEnum()) {
                return Arrays.stream(type.getEnumConstants())
                        .anyMatch(choice -> choice.toString().equals(written));
            }
            return true;
        } catch (NumberFormatException e) {
            return false;
        }
    }

    private static String kind(Class<?> type) {
        if (type.isEnum()) {
            return "one of " + Arrays.toString(type.getEnumConstants());
        }
        if (type == boolean.class) {
            return "true or false";
        }
        return type == int.class || type == long.class ? "a whole number within range" : "a number";
    }

    private static String letters(String name) {
        return name.toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9]", "");
    }

    private static Object byDefault(Object part, Method getter) {
        try {
            // RocketMQ reads whatever is not "true" as false, also where true is the default.
            return getter.getReturnType() == boolean.class ? false : getter.invoke(part);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(getter + " cannot be called", e);
        }
    }

    private static Optional<Method> getter(Object part, String key) {
        if (key.isEmpty()) {
            return Optional.empty();
        }
        String name = key.substring(0, 1).toUpperCase(Locale.ROOT) + key.substring(1);
        return Arrays.stream(part.getClass().getMethods())
                .filter(method -> method.getParameterCount() == 0
                        && (method.getName().equals("get" + name)
                                || method.getName().equals("is" + name)))
                .findFirst();
    }
}
