package io.mqcontroller.it.scenario.launchers;

import static org.junit.jupiter.api.Assertions.assertNull;

import io.mqcontroller.it.process.Checkout;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Checks the jar that reads PEM files. The JVM verifies a signed jar at every start, and cannot keep it in a class-data archive. */
@Tag("basic")
@NullMarked
class PemReaderJarIT {
    @Test
    void theReaderIsLoadedWithoutVerifyingASignature() throws Exception {
        try (DirectoryStream<Path> jars = Files.newDirectoryStream(
                        Checkout.root().resolve("controller-server/target/lib"), "bcprov-*.jar");
                URLClassLoader loader = new URLClassLoader(
                        new URL[] {jars.iterator().next().toUri().toURL()}, ClassLoader.getPlatformClassLoader())) {
            assertNull(
                    loader.loadClass("org.bouncycastle.util.io.pem.PemReader").getSigners());
        }
    }
}
