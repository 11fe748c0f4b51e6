package io.mqcontroller.it.scenario.lifecycles;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.mqcontroller.it.broker.Broker;
import io.mqcontroller.it.process.Checkout;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * Makes RocketMQ look for expired files one second after a broker's start. It has no key for that delay, which is a minute and so longer
 * than a run. The broker gets copies of two classes with that one constant changed, in {@code conf}, which precedes the jars on its
 * class path.
 */
final class EarlyCleanup {
    private static final List<String> CLASSES = List.of(
            "org/apache/rocketmq/store/DefaultMessageStore.class",
            "org/apache/rocketmq/store/queue/ConsumeQueueStore.class");
    /** Of a {@code long} in the constant pool of a class file. */
    private static final byte LONG_TAG = 5;

    private EarlyCleanup() {}

    static void install(Broker broker) throws IOException {
        Path jar = Checkout.rocketMqJars(broker.release()).resolve("rocketmq-store-" + broker.release() + ".jar");
        try (FileSystem classes = FileSystems.newFileSystem(jar)) {
            for (String name : CLASSES) {
                String original = Files.readString(classes.getPath(name), ISO_8859_1);
                Path copy = broker.home().resolve("conf").resolve(name);
                Files.createDirectories(copy.getParent());
                Files.writeString(copy, original.replace(constant(60_000), constant(1_000)), ISO_8859_1);
            }
        }
    }

    private static String constant(long value) {
        return new String(
                ByteBuffer.allocate(1 + Long.BYTES).put(LONG_TAG).putLong(value).array(), ISO_8859_1);
    }
}
