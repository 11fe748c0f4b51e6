package io.mqcontroller.it.scenario.launchers;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mqcontroller.it.process.Checkout;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.jar.JarFile;
import java.util.zip.ZipEntry;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The agent's jar lies on the class path of brokers that bring their own libraries: it must meet none of them. */
@Tag("basic")
class AgentJarIT {
    private static final Path JAR = Checkout.root().resolve("broker-agent/target/agent/mqcontroller-broker-agent.jar");

    @Test
    void holdsOnlyWhatIsOurs() throws IOException {
        SortedSet<String> packages = new TreeSet<>();
        try (JarFile jar = new JarFile(JAR.toFile())) {
            jar.stream()
                    .map(ZipEntry::getName)
                    .filter(name -> name.endsWith(".class"))
                    .map(name -> name.substring(0, name.lastIndexOf('/')).replace('/', '.'))
                    .forEach(packages::add);
        }
        assertTrue(packages.contains("io.mqcontroller.agent.boot"), packages.toString());
        assertTrue(packages.contains("io.mqcontroller.agent.shaded.protobuf"), packages.toString());
        assertTrue(packages.contains("io.mqcontroller.agent.shaded.commonsio.input"), packages.toString());
        packages.removeIf(
                name -> name.startsWith("io.mqcontroller.agent") || name.startsWith("io.mqcontroller.shared"));
        assertEquals(
                new TreeSet<>(List.of(
                        "io.mqcontroller.proto.controller",
                        "io.mqcontroller.proto.frame",
                        "io.mqcontroller.proto.release")),
                packages);
    }
}
