package io.mqcontroller.agent.compat;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.mqcontroller.agent.compat.CompatibilityTable.Hidden;
import io.mqcontroller.agent.compat.linkage.ClassFiles;
import io.mqcontroller.agent.compat.linkage.Member;
import io.mqcontroller.agent.compat.linkage.MethodHash;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * Compares the methods of RocketMQ on which the agent relies with those of the newest tested release. These are the methods that it
 * calls or overrides, and those of {@link CompatibilityTable#ASSUMED}.
 */
@NullMarked
public final class AssumedMethods {
    static final String RECORD = "assumed-methods.txt";

    private AssumedMethods() {}

    /** Names each method that is new or different in the release that this loader has. */
    public static List<String> changedIn(ClassLoader loader, RocketMqRelease release) {
        Set<String> recorded = Set.copyOf(recorded());
        return lines(loader, release).stream()
                .filter(line -> !recorded.contains(line))
                .map(line -> line.substring(0, line.lastIndexOf(' ')))
                .toList();
    }

    /** A line for each method, which ends with its hash. */
    static List<String> lines(ClassLoader loader, RocketMqRelease release) {
        ClassFiles files = new ClassFiles(loader);
        Stream<Member> hidden = Hidden.neededIn(release).stream()
                .flatMap(member -> files.declaredMembers(Requirement.ROCKETMQ + member.owner).stream()
                        .filter(declared -> member.names.contains(declared.name())));
        Stream<Member> listed = CompatibilityTable.ASSUMED.stream()
                .flatMap(row -> files.declaredMembers(row.type()).stream()
                        .filter(declared -> declared.name().equals(row.method())));
        return Stream.of(CompatibilityCheck.linkage(files).libraryMembers().stream(), hidden, listed)
                .flatMap(members -> members)
                .filter(member -> member.hasCode() && member.owner().startsWith(Requirement.ROCKETMQ))
                .distinct()
                .map(method -> method.signature() + " " + MethodHash.of(files, method))
                .sorted()
                .toList();
    }

    static List<String> recorded() {
        try (InputStream in = Objects.requireNonNull(AssumedMethods.class.getResourceAsStream(RECORD), RECORD)) {
            return new String(in.readAllBytes(), UTF_8).lines().toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
