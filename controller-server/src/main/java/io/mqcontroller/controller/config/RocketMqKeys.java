package io.mqcontroller.controller.config;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Set;

/**
 * Keys of RocketMQ's programs that set nothing in this controller. Files are copied from one program to another, so these
 * are accepted in a controller's file, and named in one line of its log.
 */
public final class RocketMqKeys {
    private static final String RESOURCE = "rocketmq-keys.txt";
    private static final Set<String> ALL = load();

    private RocketMqKeys() {}

    /** All of them, the keys of a broker included. */
    public static Set<String> all() {
        return ALL;
    }

    static boolean contains(String name) {
        return ALL.contains(name);
    }

    /** Advice to append for a key whose purpose has another means here; else "". */
    static String advice(String name) {
        return name.equals("electMasterMaxRetryCount") ? "; to stop automatic elections, run mqctl pause" : "";
    }

    private static Set<String> load() {
        try (InputStream in = RocketMqKeys.class.getResourceAsStream(RESOURCE)) {
            return Set.of(new String(in.readAllBytes(), StandardCharsets.US_ASCII).split("\n"));
        } catch (IOException e) {
            throw new UncheckedIOException(RESOURCE + " cannot be read", e);
        }
    }
}
