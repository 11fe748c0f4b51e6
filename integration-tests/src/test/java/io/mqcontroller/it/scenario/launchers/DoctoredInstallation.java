package io.mqcontroller.it.scenario.launchers;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mqcontroller.it.process.Checkout;
import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;

/** Makes an installation of the newest RocketMQ whose jars can be changed as a later release might change them. */
record DoctoredInstallation(Path home) {
    static DoctoredInstallation at(Path home) throws IOException {
        Path lib = Files.createDirectories(home.resolve("lib"));
        try (Stream<Path> jars = Files.list(Checkout.rocketMqJars(Checkout.NEWEST_RELEASE))) {
            for (Path jar : jars.toList()) {
                Files.copy(jar, lib.resolve(jar.getFileName()));
            }
        }
        return new DoctoredInstallation(home);
    }

    /**
     * Replaces a name in one class file by another.
     *
     * @param type below {@code org/apache/rocketmq}; its first part is also the name of its jar
     */
    DoctoredInstallation rename(String type, String name, String newName) throws IOException {

        String module = type.substring(0, type.indexOf('/'));
        Path jar = home.resolve("lib/rocketmq-" + module + "-" + Checkout.NEWEST_RELEASE + ".jar");
        try (FileSystem classes = FileSystems.newFileSystem(jar)) {
            Path file = classes.getPath("org/apache/rocketmq/" + type + ".class");
            String bytes = Files.readString(file, ISO_8859_1);
            assertTrue(bytes.contains(constant(name)), name);
            Files.writeString(file, bytes.replace(constant(name), constant(newName)), ISO_8859_1);
        }
        return this;
    }

    /** An entry of the constant pool: its tag, its length and its text. */
    private static String constant(String text) {
        return "\1\0" + (char) text.length() + text;
    }

    DoctoredInstallation callingItself(String release) throws IOException {
        return rename("common/MQVersion", constantOf(Checkout.NEWEST_RELEASE), constantOf(release));
    }

    private static String constantOf(String release) {
        return "V" + release.replace('.', '_');
    }
}
