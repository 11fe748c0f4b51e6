package io.mqcontroller.agent.rocketmq.compat;

import io.mqcontroller.agent.linkage.ClassFiles;
import io.mqcontroller.agent.linkage.Linkage;
import io.mqcontroller.agent.rocketmq.compat.CompatibilityTable.Hidden;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * Resolves the {@link CompatibilityTable}, and every reference in the binding's code, against a release of RocketMQ. Most of them
 * are first used in a failover, which is too late to find one missing.
 */
public final class CompatibilityCheck {
    private static final String OWN = "io/mqcontroller/";
    private static final String BINDING = OWN + "agent/rocketmq/";

    private CompatibilityCheck() {}

    /** Lists what the release in this process lacks. If that is nothing, the handles of its hidden members are cached. */
    public static List<String> resolveRunning() {
        RocketMqRelease release = RocketMqRelease.running();
        List<String> problems = problems(CompatibilityCheck.class.getClassLoader(), release);
        return problems.isEmpty() ? HiddenAccess.resolveAll(Hidden.neededIn(release)) : problems;
    }

    /**
     * Lists what a release lacks, a sentence each.
     *
     * @param loader finds the class files of the release and of the agent
     */
    static List<String> problems(ClassLoader loader, RocketMqRelease release) {
        ClassFiles files = new ClassFiles(loader);
        List<Requirement> rows = new ArrayList<>();
        for (Hidden hidden : Hidden.neededIn(release)) {
            rows.add(Requirement.member(hidden.owner, hidden.member, hidden.descriptor));
        }
        rows.addAll(CompatibilityTable.STACK_FRAMES);
        rows.addAll(CompatibilityTable.CODES);
        rows.addAll(CompatibilityTable.LAYOUTS);
        rows.addAll(CompatibilityTable.KEYS_AND_NAMES);
        return Stream.concat(
                        rows.stream().flatMap(row -> row.problems(files, release)),
                        Linkage.problems(
                                files,
                                BINDING + "AgentBrokerMain",
                                type -> type.startsWith(BINDING),
                                type -> !type.startsWith(OWN) && !ClassFiles.isOfJdk(type),
                                CompatibilityTable.OVERRIDES)
                                .stream())
                .toList();
    }
}
