package io.mqcontroller.benchmark;

import io.mqcontroller.benchmark.BrokerCalls.GroupState;
import java.util.Locale;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;

/** Puts each kind of load on one target, and adds its figures to the measurements. */
final class ControllerLoad {
    private static final int CALLERS = 64;
    private static final int REGISTRATIONS_A_ROUND = 10_000;

    private final Target target;
    private final Measurements measurements;
    private final double seconds;
    private final BrokerCalls calls;
    private final AtomicInteger groups = new AtomicInteger();
    /** Each caller changes a group of its own; what it knows of that. */
    private final GroupState[] owned = new GroupState[CALLERS];

    /** A kind of load. */
    enum Load {
        CHANGES,
        SERIAL,
        READS,
        HEARTBEATS,
        REGISTRATIONS;

        @Override
        public String toString() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    ControllerLoad(Target target, BrokerCalls calls, Measurements measurements, double seconds) {
        this.target = target;
        this.calls = calls;
        this.measurements = measurements;
        this.seconds = seconds;
    }

    /** Makes the groups that the callers own. */
    void registerOwned() throws Exception {
        for (int i = 0; i < CALLERS; i++) {
            String group = groupOf(i);
            calls.registerGroup(i, group);
            int caller = i;
            calls.registerReplica(i, group, 2, (name, id) -> calls.heartbeat(caller, name, id));
            calls.barrier(i);
            owned[i] = calls.state(i, group);
        }
    }

    /** Runs a load for a while, unmeasured: a cold JVM is many times slower. */
    void warmUp(Load load, double warmUpSeconds) throws Exception {
        switch (load) {
            case CHANGES -> Callers.run(target, CALLERS, warmUpSeconds, Long.MAX_VALUE, this::alter);
            case SERIAL -> Callers.run(target, 1, warmUpSeconds, Long.MAX_VALUE, this::alter);
            case READS -> Callers.run(target, CALLERS, warmUpSeconds, Long.MAX_VALUE, this::read);
            case HEARTBEATS -> PacedHeartbeats.cpuMs(target, warmUpSeconds);
            case REGISTRATIONS -> Callers.run(target, CALLERS, warmUpSeconds, REGISTRATIONS_A_ROUND, this::register);
        }
    }

    /** Measures one round of a load. */
    void measure(Load load) throws Exception {
        switch (load) {
            case CHANGES -> changes(CALLERS);
            case SERIAL -> changes(1);
            case READS -> {
                Callers.Result reads = Callers.run(target, CALLERS, seconds, Long.MAX_VALUE, this::read);
                add("1004 reads/s, 64 callers", true, reads.perSecond());
                add("1004 read, CPU ms", false, reads.cpuMsPerOp());
            }
            // A heartbeat has no response, so a rate would only say how fast the generator sends.
            case HEARTBEATS ->
                add(
                        "heartbeat, CPU ms, 500 connections with 10 a second each",
                        false,
                        PacedHeartbeats.cpuMs(target, seconds));
            case REGISTRATIONS -> {
                Callers.Result registered =
                        Callers.run(target, CALLERS, seconds, REGISTRATIONS_A_ROUND, this::register);
                add("registrations of new groups/s, 64 callers", true, registered.perSecond());
                add("registration, CPU ms", false, registered.cpuMsPerOp());
                add("resident memory of three, MiB", false, (double) target.residentMiB());
            }
        }
    }

    private void changes(int callers) {
        String suffix = callers == 1 ? ", 1 caller" : ", " + callers + " callers";
        Callers.Result changes = change(callers);
        add("SyncStateSet changes/s" + suffix, true, changes.perSecond());
        add("SyncStateSet change, p50 ms" + suffix, false, changes.p50Ms());
        add("SyncStateSet change, p99 ms" + suffix, false, changes.p99Ms());
        add("SyncStateSet change, CPU ms" + suffix, false, changes.cpuMsPerOp());
        add("SyncStateSet change, the generator's CPU ms" + suffix, false, changes.ownCpuMsPerOp());
    }

    /** So many callers change the SyncStateSets of their groups for the seconds of a round. */
    Callers.Result change(int callers) {
        return Callers.run(target, callers, seconds, Long.MAX_VALUE, this::alter);
    }

    private void alter(int caller) throws Exception {
        GroupState before = owned[caller];
        Set<Long> members = before.members().size() == 1 ? Set.of(1L, 2L) : Set.of(1L);
        try {
            int setEpoch = calls.alter(caller, groupOf(caller), before.masterEpoch(), members, before.setEpoch());
            owned[caller] = new GroupState(before.masterEpoch(), setEpoch, members);
        } catch (Exception e) {
            // It may have taken effect all the same, and then each later one would fail.
            owned[caller] = calls.state(caller, groupOf(caller));
            throw e;
        }
    }

    private void read(int caller) throws Exception {
        calls.replicaInfo(caller, groupOf(caller));
    }

    private static String groupOf(int caller) {
        return "owned-" + caller;
    }

    private void register(int caller) throws Exception {
        calls.registerGroup(caller, "new-" + groups.incrementAndGet());
    }

    private void add(String metric, boolean moreIsBetter, double value) {
        measurements.add(metric, moreIsBetter, target.kind(), value);
    }
}
