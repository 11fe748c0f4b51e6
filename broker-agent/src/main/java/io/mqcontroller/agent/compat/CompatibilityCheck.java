package io.mqcontroller.agent.compat;

import io.mqcontroller.agent.compat.Compatibility.Gap;
import io.mqcontroller.agent.compat.CompatibilityTable.Hidden;
import io.mqcontroller.agent.compat.linkage.ClassFiles;
import io.mqcontroller.agent.compat.linkage.Linkage;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Resolves the {@link CompatibilityTable}, and every reference in the agent's code, against a release of RocketMQ. Most of them
 * are first used in a failover, which is too late to find one missing.
 */
public final class CompatibilityCheck {
    private static final String OWN = "io/mqcontroller/";
    static final String AGENT = OWN + "agent/";

    /** The packages that import nothing of RocketMQ, and the libraries inside the agent's jar. Linking them would only delay the start. */
    private static final Pattern UNLINKED = Pattern.compile(AGENT + "(core|runtime|store|kubernetes|shaded)/");

    private static volatile Compatibility running = new Compatibility(RocketMqRelease.NEWEST_TESTED, List.of());

    private CompatibilityCheck() {}

    /** Checks the release in this process, and caches the handles of the hidden members that it has. */
    public static Compatibility resolveRunning() {
        RocketMqRelease release = RocketMqRelease.running();
        Compatibility declared = of(CompatibilityCheck.class.getClassLoader(), release);
        List<Gap> gaps = new ArrayList<>(declared.gaps());
        for (Hidden hidden : Hidden.neededIn(release)) {
            if (!declared.lacks(hidden.feature) && !declared.lacks(Feature.GUARANTEES)) {
                HiddenAccess.resolveNow(hidden).ifPresent(text -> gaps.add(new Gap(hidden.feature, text)));
            }
        }
        running = new Compatibility(release, List.copyOf(gaps));
        return running;
    }

    /** Has no gaps before {@link #resolveRunning}. */
    public static Compatibility running() {
        return running;
    }

    /** @param loader finds the class files of the release and of the agent */
    static Compatibility of(ClassLoader loader, RocketMqRelease release) {
        ClassFiles files = new ClassFiles(loader);
        List<Gap> gaps = new ArrayList<>();
        for (Hidden hidden : Hidden.neededIn(release)) {
            Requirement.member(hidden.owner, hidden.names, hidden.descriptor)
                    .problems(files, release)
                    .forEach(text -> gaps.add(new Gap(hidden.feature, text)));
        }
        CompatibilityTable.ROWS.forEach((feature, rows) -> rows.stream()
                .flatMap(row -> row.problems(files, release))
                .forEach(text -> gaps.add(new Gap(feature, text))));
        linkage(files)
                .problems()
                .forEach(problem -> gaps.add(new Gap(Feature.ofClass(problem.user()), problem.text())));
        return new Compatibility(release, gaps.stream().distinct().toList());
    }

    static Linkage linkage(ClassFiles files) {
        return Linkage.of(
                files,
                AGENT + "boot/AgentBrokerMain",
                type -> type.startsWith(AGENT) && !UNLINKED.matcher(type).lookingAt(),
                type -> !type.startsWith(OWN) && !ClassFiles.isOfJdk(type),
                CompatibilityTable.OVERRIDES);
    }
}
