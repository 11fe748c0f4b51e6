package io.mqcontroller.mqctl.security;

import io.mqcontroller.mqctl.client.Session;
import io.mqcontroller.mqctl.group.Groups;
import io.mqcontroller.mqctl.group.status.ReplicationLinks;
import io.mqcontroller.shared.broker.ReplicationTlsMode;
import io.mqcontroller.wire.client.CallException;
import io.mqcontroller.wire.client.ExitCode;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/**
 * Chooses {@code replicationTls} for a group's generated file, and rejects a change that would shut one of its running replicas out.
 *
 * @param generated the files that the groups of this cluster have so far
 */
@NullMarked
record ReplicationTlsChoice(Session session, List<Path> generated) {
    static final String KEY = "replicationTls";

    /**
     * The template decides. Otherwise a group keeps its value, a new group follows the others, and a new cluster enforces.
     *
     * @param target the group's generated file, which need not exist
     */
    Optional<String> choose(String group, Path template, Path target) throws CallException {
        Optional<ReplicationTlsMode> wanted = modeIn(template);
        if (generated.contains(target)) {
            Optional<ReplicationTlsMode> before = modeIn(target);
            if (wanted.isPresent() && !wanted.equals(before) && wanted.get() != ReplicationTlsMode.PERMISSIVE) {
                checkStep(group, wanted.get(), target);
            }
            return wanted.or(() -> before).map(ReplicationTlsMode::text);
        }
        Optional<ReplicationTlsMode> ofCluster =
                generated.isEmpty() ? Optional.of(ReplicationTlsMode.ENFORCING) : modeIn(generated.get(0));
        return wanted.or(() -> ofCluster).map(ReplicationTlsMode::text);
    }

    private static Optional<ReplicationTlsMode> modeIn(Path file) throws CallException {
        try {
            return new ConfigTemplate(file, List.of()).find(KEY).map(ReplicationTlsMode.TYPE::parse);
        } catch (IllegalArgumentException e) {
            throw new CallException(ExitCode.USAGE, file + ": " + KEY + " " + e.getMessage());
        }
    }

    private void checkStep(String group, ReplicationTlsMode wanted, Path target) throws CallException {
        String step = KEY + " = " + wanted.text();
        List<String> obstacles;
        try {
            obstacles = Groups.all(session.controllers(), "").stream()
                    .filter(running -> Groups.name(running.getGroup()).equals(group))
                    .flatMap(running -> new ReplicationLinks(running).obstaclesTo(wanted).stream())
                    .toList();
        } catch (CallException e) {
            throw new CallException(
                    ExitCode.UNAVAILABLE,
                    "cannot check whether " + step + " would shut a replica of " + group + " out: " + e.getMessage()
                            + "; if none of its brokers is running, set the key in " + target + " too");
        }
        if (!obstacles.isEmpty()) {
            throw new CallException(
                    ExitCode.PRECONDITION,
                    step + " would shut a replica of " + group + " out: " + String.join("; ", obstacles)
                            + "; first run every replica with the current agent and " + KEY + " = permissive");
        }
    }
}
