package io.mqcontroller.mqctl.roll;

import io.mqcontroller.mqctl.machine.DrainClient;
import io.mqcontroller.mqctl.machine.Replicas;
import io.mqcontroller.proto.controller.DrainReply;
import io.mqcontroller.wire.client.CallException;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** A set of processes that one run of the operator's command restarts. Every method is safe to repeat. */
interface RollTarget {
    static Replicas replicasOf(List<RollTarget> targets) {
        return Replicas.of(targets.stream().flatMap(target -> target.replicas().ids().stream()));
    }

    /** Identifies the target in messages and in the progress file. */
    String name();

    /** The values of the command's placeholders. */
    Map<String, String> placeholders();

    DrainClient client();

    Replicas replicas();

    /** Why the roll could not move the target's roles or prove its restart, however long it waits. */
    List<String> obstacles();

    /** Returns what is unhealthy among the roll's processes, apart from the replicas that stop. */
    Optional<String> checkOthers(Replicas stopping) throws CallException;

    /** Whether the roll overrides this rejection even without {@code --allow-downtime}. */
    boolean overrides(DrainReply rejection) throws CallException;

    /** Begins or repeats the drain. */
    DrainReply drain(boolean allowDowntime) throws CallException;

    /** Returns which process is not proven to have started within the given time. */
    Optional<String> checkRestarted(long withinMs) throws CallException;

    /** Returns why the target is not in sync yet. */
    Optional<String> checkRecovered() throws CallException;
}
