package io.mqcontroller.mqctl.roll;

import io.mqcontroller.wire.client.CallException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** A set of processes that one run of the operator's command restarts. Every method is safe to repeat. */
interface RollTarget {
    /** Identifies the target in messages and in the progress file. */
    String name();

    /** The values of the command's placeholders. */
    Map<String, String> placeholders();

    /** Why the target cannot be restarted safely, however long the roll waits. */
    List<String> obstacles();

    /** What becomes unavailable while the target is down. */
    List<String> downtime();

    /** Returns why the rest of the cluster cannot do without the target now. */
    Optional<String> checkOthers() throws CallException;

    /** Drains the target, and returns which role it still holds. */
    Optional<String> drain() throws CallException;

    /** Whether clients that refresh their routes at this interval may still send to the drained target. */
    boolean mayBeInRoutes(Duration refresh);

    /** Returns which process is not proven to have started within the given time. */
    Optional<String> checkRestarted(long withinMs) throws CallException;

    /** Returns why the target is not in sync yet. */
    Optional<String> checkRecovered() throws CallException;

    void undrain() throws CallException;
}
