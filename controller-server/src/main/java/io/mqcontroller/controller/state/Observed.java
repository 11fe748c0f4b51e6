package io.mqcontroller.controller.state;

import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * Lists what the leader can know for certain about the cause of an event. The names are stable codes. In a text, {@code {ms}} and
 * {@code {detail}} stand for values of the observation.
 */
@NullMarked
public enum Observed {
    /** The companion reports this and the next. */
    EXITED("its process exited"),
    HUNG("its process hung"),
    /** A companion of 0.7.0 does not say which. */
    EXITED_OR_HUNG("its process exited or hung"),
    CONNECTIONS_CLOSED("its connections to the controllers closed"),
    NO_HEARTBEAT("no heartbeat for {ms}"),
    UNREACHABLE("no heartbeat for {ms}, and its slaves cannot reach its machine"),
    NEVER_HEARD("no heartbeat has reached this leader"),
    STOPPED("it stopped gracefully"),
    RESTARTED("its process restarted"),
    LOST_ROLE("it reported that it has no role"),
    RESIGNED("it gave up its role"),
    DISK_STALLED("its disk stalled"),
    DISK_FULL("its disk is full"),
    DISK_SLOW("its disk needs {ms} for a sync"),
    UNFIT("{detail}"),
    STRANDED("its slaves cannot replicate from it"),
    LAGGED("it did not keep up with its master"),
    DISCONNECTED("its replication connection closed"),
    OPERATOR("an operator asked"),
    DRAINED("it is drained"),
    PREFERRED("another replica has a better election priority"),
    /** Of a controller. */
    NO_RESPONSE("no response to the leader for {ms}");

    private final String template;

    Observed(String template) {
        this.template = template;
    }

    public String template() {
        return template;
    }

    /** Whether the code says that the replica has failed, rather than that it was stopped, unfit or replaced. */
    public static boolean isFailure(String code) {
        return isAnyOf(code, EXITED, HUNG, EXITED_OR_HUNG) || isSilence(code);
    }

    /** Whether the code says only that the replica is gone, so that a companion's report would say more. */
    public static boolean isSilence(String code) {
        return isAnyOf(code, CONNECTIONS_CLOSED, NO_HEARTBEAT, UNREACHABLE, NEVER_HEARD);
    }

    private static boolean isAnyOf(String code, Observed... codes) {
        return Stream.of(codes).map(Observed::name).anyMatch(code::equals);
    }
}
