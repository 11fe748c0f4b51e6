package io.mqcontroller.controller.mastership;

import static io.mqcontroller.shared.log.Quoted.quoted;

import io.mqcontroller.controller.api.WaitingHost;
import io.mqcontroller.controller.config.Settings;
import io.mqcontroller.controller.decide.ConvertedGroup;
import io.mqcontroller.controller.liveness.LoopClock;
import io.mqcontroller.controller.liveness.ReplicaLiveness;
import io.mqcontroller.controller.state.BrokerGroup;
import io.mqcontroller.controller.state.BrokerId;
import io.mqcontroller.controller.state.LivenessView;
import io.mqcontroller.controller.state.ReplicaReport;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides how long the first election of a group waits. The controllers don't know which replica was master before:
 * where replicas bring data, the longest log should win and not the first caller, so the others get time to show up.
 * That time runs only while a replica is heard: brokers may be started long after their controllers.
 *
 * <p>Former slaves wait for their old master without a limit, unless {@code firstElectionWaitSeconds} is set.
 */
public final class FirstElections {

    /** For more replicas, if those that are there hold data. Brokers look for the controller every 5 s. */
    public static final long WAIT_MS = 6_000;

    /** For an operator to admit a broker. Any host can claim to have a replica's store, so this wait must end. */
    private static final long ADMISSION_WAIT_MS = 600_000;

    private static final long UNLIMITED = Long.MAX_VALUE;

    private static final Logger LOG = LoggerFactory.getLogger(FirstElections.class);

    private final ControllerSettings settings;
    private final LoopClock clock;
    private final ReplicaLiveness liveness;
    private final UnknownReplicas unknownReplicas;
    private final Timers timers;

    /** @param timers at which groups are looked at again */
    FirstElections(
            ControllerSettings settings,
            LoopClock clock,
            ReplicaLiveness liveness,
            UnknownReplicas unknownReplicas,
            Timers timers) {
        this.settings = settings;
        this.clock = clock;
        this.liveness = liveness;
        this.unknownReplicas = unknownReplicas;
        this.timers = timers;
    }

    /** Whether the election is to be held now without a request; the group is looked at again when its wait is over. */
    boolean isDue(BrokerGroup group, GroupSoftState state) {
        if (liveness.view(group.key(), clock.nowMs()).reports().values().stream()
                .noneMatch(FirstElections::isHeard)) {
            state.firstElectionSinceMs = GroupSoftState.NEVER;
            state.severalHoldDataSinceMs = GroupSoftState.NEVER;
            state.hostAwaitedSinceMs = GroupSoftState.NEVER;
        } else if (UnknownReplicas.isAdopted(group)) {
            // Brokers that ran on have a role, and ask for no election.
            begin(group, state);
        }
        if (state.firstElectionSinceMs == GroupSoftState.NEVER) {
            return false;
        }
        long dueMs = Math.max(dueMs(group, state), state.firstElectionSinceMs + WAIT_MS);
        if (clock.nowMs() < dueMs) {
            lookAgainAt(dueMs, group);
            return false;
        }
        return true;
    }

    /** Has the group looked at again when a requested election may be held. */
    void lookAgainWhenDue(BrokerGroup group, GroupSoftState state) {
        lookAgainAt(dueMs(group, state), group);
    }

    private void lookAgainAt(long dueMs, BrokerGroup group) {
        if (dueMs != UNLIMITED) {
            timers.at(dueMs, group.key());
        }
    }

    private Optional<String> awaitedMaster(BrokerGroup group) {
        return settings.values().isGiven(Settings.FIRST_ELECTION_WAIT_MS)
                ? Optional.empty()
                : new ConvertedGroup(group, liveness.view(group.key(), clock.nowMs())).missingMaster();
    }

    /** After a restore, a replica that was added or moved since the snapshot waits for admission, and may have the newest log. */
    private Optional<WaitingHost> awaitedHost(BrokerGroup group, GroupSoftState state) {
        Optional<WaitingHost> host = UnknownReplicas.isAdopted(group)
                ? liveness.waiting().withStoreOf(group.key(), clock.nowMs())
                : Optional.empty();
        if (host.isPresent() && state.hostAwaitedSinceMs == GroupSoftState.NEVER) {
            state.hostAwaitedSinceMs = clock.nowMs();
        }
        return clock.nowMs() < admissionDueMs(state) ? host : Optional.empty();
    }

    private long admissionDueMs(GroupSoftState state) {
        return state.hostAwaitedSinceMs
                + (settings.values().isGiven(Settings.FIRST_ELECTION_WAIT_MS)
                        ? settings.get(Settings.FIRST_ELECTION_WAIT_MS)
                        : ADMISSION_WAIT_MS);
    }

    /** When a requested election may be held; in the past if it need not wait. */
    private long dueMs(BrokerGroup group, GroupSoftState state) {
        if (awaitedHost(group, state).isPresent()) {
            // The wait for newer data begins again when that broker has been admitted.
            state.firstElectionSinceMs = clock.nowMs();
            return clock.nowMs() + WAIT_MS;
        }
        if (awaitedMaster(group).isPresent()) {
            begin(group, state);
            return UNLIMITED;
        }
        SortedMap<BrokerId, ReplicaReport> holders = holdersOfData(group);
        boolean knowEpochs = holders.values().stream().anyMatch(report -> report.epoch() > 0);
        if (holders.isEmpty() && !missesAdoptedReplica(group) || knowEpochs && unknownReplicas.isAlone(group)) {
            return clock.nowMs();
        }
        begin(group, state);
        if (knowEpochs || holders.isEmpty()) {
            return state.firstElectionSinceMs + WAIT_MS;
        }
        long lastMs = state.firstElectionSinceMs + settings.get(Settings.FIRST_ELECTION_WAIT_MS);
        if (holders.size() == 1) {
            state.severalHoldDataSinceMs = GroupSoftState.NEVER;
            return lastMs;
        }
        if (state.severalHoldDataSinceMs == GroupSoftState.NEVER) {
            state.severalHoldDataSinceMs = clock.nowMs();
        }
        return Math.min(lastMs, state.severalHoldDataSinceMs + WAIT_MS);
    }

    /** Whether a replica from before these controllers, which most likely holds data, has not told of its log. */
    private boolean missesAdoptedReplica(BrokerGroup group) {
        LivenessView live = liveness.view(group.key(), clock.nowMs());
        return group.replicas().size() > 1
                && UnknownReplicas.isAdopted(group)
                && !group.replicas().keySet().stream().map(live::of).allMatch(FirstElections::isHeard);
    }

    /** Alive, and not only by its registration. */
    private static boolean isHeard(ReplicaReport report) {
        return report.alive() && report.silentMs() >= 0;
    }

    private void begin(BrokerGroup group, GroupSoftState state) {
        if (state.firstElectionSinceMs == GroupSoftState.NEVER) {
            state.firstElectionSinceMs = clock.nowMs();
            LOG.atInfo()
                    .addKeyValue("group", group.key())
                    .addKeyValue("for", quoted("replicas with newer data"))
                    .log("event=first_election_waits");
        }
    }

    /** What is waited for, in words for an operator; empty if nothing is. */
    String whyItWaits(BrokerGroup group, GroupSoftState state) {
        long dueMs = dueMs(group, state);
        if (dueMs <= clock.nowMs()) {
            return "";
        }
        SortedMap<BrokerId, ReplicaReport> holders = holdersOfData(group);
        String known = holders.entrySet().stream()
                .map(holder -> "the log of replica " + holder.getKey() + " ends at "
                        + holder.getValue().maxOffset())
                .collect(Collectors.joining(", "));
        String start = "the first election of " + group.key() + " waits ";
        String logs = known.isEmpty() ? "" : " (" + known + ")";
        String command = "mqctl group elect " + group.key() + " --to ID";
        Optional<WaitingHost> host = awaitedHost(group, state);
        if (host.isPresent()) {
            return start + (admissionDueMs(state) - clock.nowMs()) + " ms more for the broker at "
                    + host.get().host() + ", which is not admitted and may have newer data" + logs + "; run "
                    + host.get().command() + ", or to decide without it: " + command;
        }
        if (dueMs == UNLIMITED) {
            return start + "for the old master " + awaitedMaster(group).orElseThrow()
                    + ", because its former slaves may lack acknowledged messages" + logs
                    + "; start it, or if it is lost or has another address now, run " + command;
        }
        return start + (dueMs - clock.nowMs()) + " ms more for "
                + (holders.size() == 1
                        ? "a second replica with data from before controller mode"
                        : "other replicas with newer data")
                + logs + "; to decide now: " + command;
    }

    private SortedMap<BrokerId, ReplicaReport> holdersOfData(BrokerGroup group) {
        SortedMap<BrokerId, ReplicaReport> holders = new TreeMap<>();
        for (Map.Entry<BrokerId, ReplicaReport> one :
                liveness.view(group.key(), clock.nowMs()).reports().entrySet()) {
            if (one.getValue().alive() && one.getValue().holdsData()) {
                holders.put(one.getKey(), one.getValue());
            }
        }
        return holders;
    }
}
