package io.mqcontroller.agent.compat;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mqcontroller.agent.compat.linkage.ClassFiles;
import io.mqcontroller.agent.compat.linkage.Linkage.Overridden;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Compares the recorded hashes with the release on the class path. */
@Tag("stores")
@NullMarked
class AssumedMethodsTest {
    private static final ClassLoader LOADER = AssumedMethodsTest.class.getClassLoader();
    private static final RocketMqRelease RELEASE = RocketMqRelease.running();

    @Test
    void onlyTheNewestTestedReleaseIsAsRecorded() throws IOException {
        List<String> changed = AssumedMethods.changedIn(LOADER, RELEASE);
        if (!RELEASE.equals(RocketMqRelease.NEWEST_TESTED)) {
            assertFalse(changed.isEmpty());
            assertTrue(changed.size() < AssumedMethods.recorded().size() / 3, "an unchanged method keeps its hash");
            return;
        }
        List<String> actual = AssumedMethods.lines(LOADER, RELEASE);
        if (!actual.equals(AssumedMethods.recorded())) {
            Path found = Files.write(Files.createDirectories(Path.of("target")).resolve(AssumedMethods.RECORD), actual);
            throw new AssertionError(
                    "review " + changed + ", and copy " + found.toAbsolutePath() + " over the resource");
        }
        ClassFiles files = new ClassFiles(LOADER);
        for (Overridden row : CompatibilityTable.ASSUMED) {
            assertTrue(
                    files.declaredMembers(row.type()).stream()
                            .anyMatch(member -> member.name().equals(row.method())),
                    row::toString);
        }
    }
}
