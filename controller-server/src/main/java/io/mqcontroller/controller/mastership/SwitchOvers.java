package io.mqcontroller.controller.mastership;

import io.mqcontroller.controller.api.AgentRole;
import io.mqcontroller.controller.api.ControllerObserver;
import io.mqcontroller.controller.api.ControllerService.AgentHeartbeat;
import io.mqcontroller.controller.api.ControllerService.Elected;
import io.mqcontroller.controller.api.ControllerService.SwitchOver;
import io.mqcontroller.controller.api.HandOverOrder;
import io.mqcontroller.controller.api.Reply;
import io.mqcontroller.controller.decide.Candidates;
import io.mqcontroller.controller.decide.EligibilityReport;
import io.mqcontroller.controller.liveness.AgentStatuses;
import io.mqcontroller.controller.liveness.LoopClock;
import io.mqcontroller.controller.liveness.ReplicaKey;
import io.mqcontroller.controller.liveness.ReplicaLiveness;
import io.mqcontroller.controller.replication.DecisionLog;
import io.mqcontroller.controller.state.BrokerGroup;
import io.mqcontroller.controller.state.BrokerId;
import io.mqcontroller.controller.state.Fitness;
import io.mqcontroller.controller.state.GroupKey;
import io.mqcontroller.controller.state.LivenessView;
import io.mqcontroller.controller.state.MetadataRecord;
import io.mqcontroller.controller.state.Refusal;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Orders planned switch-overs, and follows them to their end. The master's agent pauses writes, waits until the new
 * master has the whole log, and gives its lease back with that replica's id, or goes on as before. The leader then
 * elects that replica, and reports success when it accepts writes. So an order that is forgotten, repeated or late does no
 * harm. Soft state of the leader.
 */
public final class SwitchOvers implements LeaderTask {
    private static final Logger LOG = LoggerFactory.getLogger(SwitchOvers.class);

    /** Time for the order to reach the agent, the result to come back, and an election to be committed; then again for the promotion. */
    private static final long UNTIL_UNKNOWN_MS = 5_000;

    private static final int ORDERS_PER_TERM_BITS = 20;

    private final LoopClock clock;
    private final DecisionLog log;
    private final ReplicaLiveness liveness;
    private final AgentStatuses agents;
    private final ControllerObserver observer;
    private final Map<GroupKey, UnderWay> underWay = new HashMap<>();
    private final Map<GroupKey, Promoting> promoting = new HashMap<>();
    private long lastOrder;

    private record UnderWay(
            HandOverOrder order,
            BrokerId from,
            int masterEpoch,
            long untilMs,
            long askedMs,
            Consumer<Reply<Elected>> answer) {}

    /**
     * A switchover whose target is elected under {@code masterEpoch}, and does not accept writes yet.
     *
     * @param from the master that has handed over, if one has
     * @param changed false if the target was the recorded master before the request
     */
    private record Promoting(
            Optional<BrokerId> from,
            BrokerId to,
            int masterEpoch,
            boolean changed,
            long untilMs,
            long askedMs,
            Consumer<Reply<Elected>> answer) {}

    public SwitchOvers(
            LoopClock clock,
            DecisionLog log,
            ReplicaLiveness liveness,
            AgentStatuses agents,
            ControllerObserver observer) {
        this.clock = clock;
        this.log = log;
        this.liveness = liveness;
        this.agents = agents;
        this.observer = observer;
    }

    @Override
    public String name() {
        return "switch-overs";
    }

    /** The term makes the numbers of orders unique over all leaders. */
    @Override
    public void onLeading(long term) {
        lastOrder = term << ORDERS_PER_TERM_BITS;
    }

    /** The agents may still carry the orders out. */
    @Override
    public void onFollowing() {
        List<UnderWay> all = List.copyOf(underWay.values());
        underWay.clear();
        all.forEach(one -> one.answer.accept(
                new Reply.Indeterminate<>("this controller is no longer the leader; the switchover to replica "
                        + one.order.to() + " may still happen")));
        List<Promoting> elected = List.copyOf(promoting.values());
        promoting.clear();
        elected.forEach(
                waiting -> waiting.answer.accept(unconfirmed(waiting, "before this controller lost its leadership")));
    }

    private static Reply<Elected> unconfirmed(Promoting waiting, String when) {
        return new Reply.Indeterminate<>("replica " + waiting.to + " is elected under masterEpoch "
                + waiting.masterEpoch + ", but did not report that it accepts writes " + when + "; check the group");
    }

    @Override
    public long dueMs() {
        long dueMs = Long.MAX_VALUE;
        for (UnderWay one : underWay.values()) {
            dueMs = Math.min(dueMs, one.untilMs);
        }
        for (Promoting waiting : promoting.values()) {
            dueMs = Math.min(dueMs, waiting.untilMs);
        }
        return dueMs;
    }

    /** Answers switch-overs whose result did not come in time. */
    @Override
    public void advance() {
        if (clock.nowMs() < dueMs()) {
            return;
        }
        List<GroupKey> due = underWay.entrySet().stream()
                .filter(one -> clock.nowMs() >= one.getValue().untilMs)
                .map(Map.Entry::getKey)
                .toList();
        for (GroupKey group : due) {
            UnderWay one = underWay.remove(group);
            log.confirm(
                    one.answer,
                    new Reply.Indeterminate<>("the master of " + group + " did not report within "
                            + (clock.nowMs() - one.askedMs) + " ms the outcome of the switchover to replica "
                            + one.order.to() + "; check the group"));
        }
        for (GroupKey group : List.copyOf(promoting.keySet())) {
            Promoting waiting = promoting.get(group);
            if (clock.nowMs() >= waiting.untilMs) {
                promoting.remove(group);
                log.confirm(waiting.answer, unconfirmed(waiting, "within " + UNTIL_UNKNOWN_MS + " ms"));
            }
        }
    }

    /**
     * Why the master can't hand over to this replica; empty if it can. For a master without an agent, check {@link
     * #canHandOver} as well.
     */
    public Optional<String> obstacle(BrokerGroup group, SwitchOver request) {
        BrokerId to = request.to();
        LivenessView live = liveness.view(group.key(), clock.nowMs());
        if (group.master().isEmpty()) {
            return Optional.of("NO_MASTER: " + group.key() + " has no master to switch over from");
        }
        if (underWay.containsKey(group.key())) {
            return Optional.of(underWay(group, underWay.get(group.key()).order.to()));
        }
        if (promoting.containsKey(group.key())) {
            return Optional.of(underWay(group, promoting.get(group.key()).to));
        }
        if (!group.syncStateSet().contains(to)) {
            return Optional.of("NOT_IN_SYNC: replica " + to + " is not in the SyncStateSet "
                    + group.syncStateSet().describeMembers() + " of " + group.key());
        }
        Candidates candidates = new Candidates(group, live);
        if (!live.of(to).mayBeMaster() || live.of(to).fitness() == Fitness.UNFIT || !candidates.isClean(to)) {
            return Optional.of("NOT_ELIGIBLE: replica " + to + " of " + group.key() + ": "
                    + EligibilityReport.explain(group, live, to, agents.unfit(new ReplicaKey(group.key(), to)))
                            .text());
        }
        if (group.replicas().get(to).drained()) {
            return Optional.of("DRAINED: replica " + to + " of " + group.key() + " is being drained; undrain it first");
        }
        if (!request.mayLose() && candidates.lacksBacklog(to)) {
            return Optional.of(EligibilityReport.lacksBacklog(group, live, to));
        }
        return Optional.empty();
    }

    private static String underWay(BrokerGroup group, BrokerId to) {
        return "UNDER_WAY: a switchover of " + group.key() + " to replica " + to + " is still in progress";
    }

    /** Whether the master has an agent that can hand over. */
    public boolean canHandOver(BrokerGroup group) {
        return group.masterReplica().filter(master -> master.agent()).isPresent()
                && agents.knowsHandOver(
                        new ReplicaKey(group.key(), group.master().orElseThrow()));
    }

    /** Whether no switch-over is under way. */
    boolean isIdle() {
        return underWay.isEmpty() && promoting.isEmpty();
    }

    /** Bytes that the replica lacks, as the master reported last; empty if it does not copy from the master. */
    OptionalLong lagBytes(BrokerGroup group, BrokerId id) {
        return agents.lagBytes(new ReplicaKey(group.key(), group.master().orElseThrow()), id);
    }

    /** Why the replica is too far behind, as the master reported last; empty if it is not. */
    public Optional<String> tooFarBehind(BrokerGroup group, SwitchOver request) {
        OptionalLong lagBytes = lagBytes(group, request.to());
        if (lagBytes.isEmpty()) {
            return Optional.of("NOT_CONNECTED: replica " + request.to() + " of " + group.key()
                    + " is not replicating from the master " + group.master().orElseThrow());
        }
        return lagBytes.getAsLong() > request.maxLagBytes()
                ? Optional.of("TOO_FAR_BEHIND: replica " + request.to() + " of " + group.key() + " lacks "
                        + lagBytes.getAsLong() + " bytes; at most " + request.maxLagBytes() + " are allowed")
                : Optional.empty();
    }

    /** Orders a switch-over. The master gets the order with the answer to its next heartbeat. */
    public void order(BrokerGroup group, SwitchOver request, Consumer<Reply<Elected>> answer) {
        HandOverOrder order = new HandOverOrder(++lastOrder, request.to(), request.limitMs(), request.maxLagBytes());
        long untilMs = clock.nowMs() + request.limitMs() + UNTIL_UNKNOWN_MS;
        underWay.put(
                group.key(),
                new UnderWay(order, group.master().orElseThrow(), group.masterEpoch(), untilMs, clock.nowMs(), answer));
        LOG.info(
                "event=switch_over_ordered group={} master={} masterEpoch={} to={} limit_ms={}",
                group.key(),
                group.master().orElseThrow(),
                group.masterEpoch(),
                request.to(),
                request.limitMs());
    }

    /** The order for the sender of this heartbeat, if it is master. Takes in its report on an earlier order. */
    public Optional<HandOverOrder> orderFor(AgentHeartbeat heartbeat) {
        UnderWay one = underWay.get(heartbeat.group());
        if (one == null || heartbeat.role() != AgentRole.MASTER || heartbeat.roleEpoch() != one.masterEpoch) {
            return Optional.empty();
        }
        if (heartbeat.handOver().order() != one.order.number()) {
            return Optional.of(one.order);
        }
        if (!heartbeat.handOver().failed().isEmpty()) {
            underWay.remove(heartbeat.group());
            refuse(one.answer, heartbeat.handOver().failed());
            LOG.info(
                    "event=switch_over_given_up group={} master={} to={} reason=\"{}\"",
                    heartbeat.group(),
                    heartbeat.id(),
                    one.order.to(),
                    heartbeat.handOver().failed());
        }
        return Optional.empty();
    }

    /** Follows a committed election: the switchover's target must now become master, or the switchover has failed. */
    public void onMasterChanged(MetadataRecord.MasterChanged changed) {
        Optional<BrokerGroup> group = log.committed().metadata().group(changed.group());
        if (group.isEmpty()) {
            return;
        }
        Promoting waiting = promoting.get(changed.group());
        if (waiting != null && changed.masterEpoch() > waiting.masterEpoch) {
            promoting.remove(changed.group());
            onNotPromoted(waiting, changed);
        }
        UnderWay one = underWay.get(changed.group());
        if (one == null || changed.masterEpoch() <= one.masterEpoch) {
            return;
        }
        underWay.remove(changed.group());
        if (group.get().isMaster(one.order.to())) {
            awaitPromotion(group.get(), Optional.of(one.from), true, one.askedMs, one.answer);
        } else {
            refuse(one.answer, overtaken(one.order.to(), changed));
        }
    }

    private static String overtaken(BrokerId to, MetadataRecord.MasterChanged changed) {
        String elected = changed.master().map(id -> "replica " + id).orElse("nobody");
        return "OVERTAKEN: " + elected + " was elected instead of replica " + to + ": " + changed.reason();
    }

    private void onNotPromoted(Promoting waiting, MetadataRecord.MasterChanged changed) {
        String cause = agents.unfit(new ReplicaKey(changed.group(), waiting.to));
        if (!waiting.changed && cause.isEmpty()) {
            refuse(waiting.answer, overtaken(waiting.to, changed));
            return;
        }
        String message = "PROMOTION_FAILED: replica " + waiting.to + " of " + changed.group()
                + " was elected, but did not begin to accept writes: " + (cause.isEmpty() ? changed.reason() : cause)
                + "; "
                + changed.master().map(id -> "replica " + id + " is master").orElse("the group has no master")
                + " under masterEpoch " + changed.masterEpoch() + ". See the broker log of replica " + waiting.to;
        LOG.warn("event=switch_over_failed group={} to={} reason=\"{}\"", changed.group(), waiting.to, message);
        refuse(waiting.answer, message);
    }

    /** Answers a request for the replica that is the recorded master already, once that replica accepts writes. */
    public void confirmMaster(BrokerGroup group, Consumer<Reply<Elected>> answer) {
        boolean promoted = !promoting.containsKey(group.key())
                && agents.of(new ReplicaKey(group.key(), group.master().orElseThrow()))
                        .filter(agent -> agent.role() == AgentRole.MASTER)
                        .isPresent();
        if (promoted) {
            log.confirm(answer, new Reply.Done<>(new Elected(RoleViews.of(group, liveness), false)));
        } else {
            awaitPromotion(group, Optional.empty(), false, clock.nowMs(), answer);
        }
    }

    /** Wraps the answer to an election, so that success is reported once the winner accepts writes. */
    public Consumer<Reply<Elected>> afterPromotion(Consumer<Reply<Elected>> answer) {
        long askedMs = clock.nowMs();
        return reply -> {
            if (reply instanceof Reply.Done<Elected> done) {
                awaitPromotion(
                        done.value().view().group(),
                        Optional.empty(),
                        done.value().changed(),
                        askedMs,
                        answer);
            } else {
                answer.accept(reply);
            }
        };
    }

    private void awaitPromotion(
            BrokerGroup group,
            Optional<BrokerId> from,
            boolean changed,
            long askedMs,
            Consumer<Reply<Elected>> answer) {
        BrokerId to = group.master().orElseThrow();
        Promoting waiting = new Promoting(
                from, to, group.masterEpoch(), changed, clock.nowMs() + UNTIL_UNKNOWN_MS, askedMs, answer);
        if (!group.replicas().get(to).agent()) {
            // RocketMQ's heartbeats do not tell a broker's role.
            succeed(group, waiting);
        } else if (promoting.putIfAbsent(group.key(), waiting) != null) {
            refuse(answer, underWay(group, promoting.get(group.key()).to));
        }
    }

    /** The recorded master accepts writes under its epoch, which completes a switchover to it. */
    public void onWritable(BrokerGroup group) {
        Promoting waiting = promoting.get(group.key());
        if (waiting != null && waiting.masterEpoch == group.masterEpoch()) {
            promoting.remove(group.key());
            succeed(group, waiting);
        }
    }

    private void succeed(BrokerGroup group, Promoting waiting) {
        if (waiting.changed) {
            LOG.info(
                    "event=switched_over group={} master={} masterEpoch={} took_ms={}",
                    group.key(),
                    waiting.to,
                    waiting.masterEpoch,
                    clock.nowMs() - waiting.askedMs);
        }
        log.confirm(waiting.answer, new Reply.Done<>(new Elected(RoleViews.of(group, liveness), waiting.changed)));
    }

    /** Whether a switchover from this replica has not ended, so that the replica may keep the role or get it back. */
    boolean isLeaving(GroupKey group, BrokerId id) {
        UnderWay one = underWay.get(group);
        Promoting waiting = promoting.get(group);
        return one != null && one.from.equals(id) || waiting != null && waiting.from.equals(Optional.of(id));
    }

    public void forget(GroupKey group) {
        String message = "OVERTAKEN: " + group + " was removed";
        Optional.ofNullable(underWay.remove(group)).ifPresent(one -> refuse(one.answer, message));
        Optional.ofNullable(promoting.remove(group)).ifPresent(waiting -> refuse(waiting.answer, message));
    }

    /** Refuses a switch-over, once this member has proved that it leads. */
    public void refuse(Consumer<Reply<Elected>> answer, String message) {
        observer.onRefused("switchOver", Refusal.SWITCH_OVER_REFUSED);
        log.confirm(answer, new Reply.Refused<>(Refusal.SWITCH_OVER_REFUSED, message));
    }
}
