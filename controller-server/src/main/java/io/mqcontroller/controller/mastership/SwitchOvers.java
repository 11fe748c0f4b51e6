package io.mqcontroller.controller.mastership;

import static io.mqcontroller.shared.log.Quoted.quoted;

import io.mqcontroller.controller.api.AgentRole;
import io.mqcontroller.controller.api.AuthoredAnswer;
import io.mqcontroller.controller.api.ControllerObserver;
import io.mqcontroller.controller.api.ControllerService.AgentHeartbeat;
import io.mqcontroller.controller.api.ControllerService.Elected;
import io.mqcontroller.controller.api.ControllerService.SwitchOver;
import io.mqcontroller.controller.api.HandOverOrder;
import io.mqcontroller.controller.api.Reply;
import io.mqcontroller.controller.decide.GroupAssessment;
import io.mqcontroller.controller.history.ElectionCauses;
import io.mqcontroller.controller.liveness.AgentStatuses;
import io.mqcontroller.controller.liveness.LoopClock;
import io.mqcontroller.controller.liveness.ReplicaKey;
import io.mqcontroller.controller.liveness.ReplicaLiveness;
import io.mqcontroller.controller.replication.DecisionLog;
import io.mqcontroller.controller.state.BrokerGroup;
import io.mqcontroller.controller.state.BrokerId;
import io.mqcontroller.controller.state.GroupKey;
import io.mqcontroller.controller.state.MetadataRecord;
import io.mqcontroller.controller.state.Refusal;
import io.mqcontroller.controller.state.Unfitness;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Orders planned switch-overs, and follows them to their end. The master's agent prepares, pauses writes, waits until the new
 * master has the whole log, and gives its lease back with that replica's id, or goes on as before. The leader then
 * elects that replica, and reports success when it accepts writes. So an order that is forgotten, repeated or late does no
 * harm. Soft state of the leader.
 */
public final class SwitchOvers implements LeaderTask {
    private static final Logger LOG = LoggerFactory.getLogger(SwitchOvers.class);

    /**
     * Time for the order to reach the agent, the result to come back, and an election to be committed; then again for the
     * promotion, and for slaves to join.
     */
    private static final long UNTIL_UNKNOWN_MS = 5_000;

    private static final int ORDERS_PER_TERM_BITS = 20;

    private final LoopClock clock;
    private final DecisionLog log;
    private final ReplicaLiveness liveness;
    private final AgentStatuses agents;
    private final ElectionCauses causes;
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
     * @param awaitsSlaves whether the target has taken the role, and lacks only its {@code minInSyncReplicas}
     */
    private record Promoting(
            Optional<BrokerId> from,
            BrokerId to,
            int masterEpoch,
            boolean changed,
            boolean awaitsSlaves,
            long untilMs,
            long askedMs,
            Consumer<Reply<Elected>> answer) {
        Promoting awaitingSlavesUntil(long atMs) {
            return new Promoting(from, to, masterEpoch, changed, true, atMs, askedMs, answer);
        }
    }

    public SwitchOvers(
            LoopClock clock,
            DecisionLog log,
            ReplicaLiveness liveness,
            AgentStatuses agents,
            ElectionCauses causes,
            ControllerObserver observer) {
        this.clock = clock;
        this.log = log;
        this.liveness = liveness;
        this.agents = agents;
        this.causes = causes;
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
        return new Reply.Indeterminate<>(
                "replica " + waiting.to + " is elected under masterEpoch " + waiting.masterEpoch
                        + (waiting.awaitsSlaves
                                ? ", but rejects sends: too few slaves for its minInSyncReplicas joined "
                                : ", but did not report that it accepts writes ")
                        + when + "; check the group");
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

    /** The target of the group's switchover, until that has ended. */
    public Optional<BrokerId> targetOf(GroupKey group) {
        return Optional.ofNullable(underWay.get(group))
                .map(one -> one.order.to())
                .or(() -> Optional.ofNullable(promoting.get(group)).map(Promoting::to));
    }

    /** Whether no switch-over is under way. */
    boolean isIdle() {
        return underWay.isEmpty() && promoting.isEmpty();
    }

    /** Orders a switch-over. The master gets the order with the answer to its next heartbeat. */
    public void order(BrokerGroup group, SwitchOver request, Consumer<Reply<Elected>> answer) {
        HandOverOrder order = new HandOverOrder(++lastOrder, request.to(), request.limitMs(), request.maxLagBytes());
        long untilMs = clock.nowMs() + HandOverOrder.PREPARE_MS + request.limitMs() + UNTIL_UNKNOWN_MS;
        causes.switchoverOrdered(group.key(), AuthoredAnswer.authorOf(answer));
        underWay.put(
                group.key(),
                new UnderWay(order, group.master().orElseThrow(), group.masterEpoch(), untilMs, clock.nowMs(), answer));
        LOG.atInfo()
                .addKeyValue("group", group.key())
                .addKeyValue("master", group.master().orElseThrow())
                .addKeyValue("masterEpoch", group.masterEpoch())
                .addKeyValue("to", request.to())
                .addKeyValue("limit_ms", request.limitMs())
                .log("event=switch_over_ordered");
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
            LOG.atInfo()
                    .addKeyValue("group", heartbeat.group())
                    .addKeyValue("master", heartbeat.id())
                    .addKeyValue("to", one.order.to())
                    .addKeyValue("reason", quoted(heartbeat.handOver().failed()))
                    .log("event=switch_over_given_up");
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
        String cause = Unfitness.textOf(agents.unfit(new ReplicaKey(changed.group(), waiting.to)));
        if (!waiting.changed && cause.isEmpty()) {
            refuse(waiting.answer, overtaken(waiting.to, changed));
            return;
        }
        String message = "PROMOTION_FAILED: replica " + waiting.to + " of " + changed.group()
                + " was elected, but did not begin to accept writes: " + (cause.isEmpty() ? changed.reason() : cause)
                + "; "
                + changed.master().map(id -> "replica " + id + " is master").orElse("the group has no master")
                + " under masterEpoch " + changed.masterEpoch() + ". See the broker log of replica " + waiting.to;
        LOG.atWarn()
                .addKeyValue("group", changed.group())
                .addKeyValue("to", waiting.to)
                .addKeyValue("reason", quoted(message))
                .log("event=switch_over_failed");
        refuse(waiting.answer, message);
    }

    /** Answers a request for the replica that is the recorded master already, once that replica accepts writes. */
    public void confirmMaster(GroupAssessment assessment, Consumer<Reply<Elected>> answer) {
        BrokerGroup group = assessment.group();
        boolean promoted = assessment.isMasterEstablished()
                && agents.roleOf(new ReplicaKey(group.key(), group.master().orElseThrow()))
                        .filter(AgentRole.MASTER::equals)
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
        return new AuthoredAnswer<>(AuthoredAnswer.authorOf(answer), reply -> {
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
        });
    }

    private void awaitPromotion(
            BrokerGroup group,
            Optional<BrokerId> from,
            boolean changed,
            long askedMs,
            Consumer<Reply<Elected>> answer) {
        BrokerId to = group.master().orElseThrow();
        Promoting waiting = new Promoting(
                from, to, group.masterEpoch(), changed, false, clock.nowMs() + UNTIL_UNKNOWN_MS, askedMs, answer);
        if (!group.replicas().get(to).agent()) {
            // RocketMQ's heartbeats do not tell a broker's role.
            succeed(group, waiting);
        } else if (promoting.putIfAbsent(group.key(), waiting) != null) {
            refuse(answer, GroupAssessment.underWay(group, promoting.get(group.key()).to));
        }
    }

    /** The recorded master has its role and a lease. A switchover to it is complete once the group accepts writes. */
    public void onPromoted(BrokerGroup group, BooleanSupplier acceptsWrites) {
        Promoting waiting = promoting.get(group.key());
        if (waiting == null || waiting.masterEpoch != group.masterEpoch()) {
            return;
        }
        if (acceptsWrites.getAsBoolean()) {
            promoting.remove(group.key());
            succeed(group, waiting);
        } else if (!waiting.awaitsSlaves) {
            promoting.put(group.key(), waiting.awaitingSlavesUntil(clock.nowMs() + UNTIL_UNKNOWN_MS));
        }
    }

    private void succeed(BrokerGroup group, Promoting waiting) {
        if (waiting.changed) {
            LOG.atInfo()
                    .addKeyValue("group", group.key())
                    .addKeyValue("master", waiting.to)
                    .addKeyValue("masterEpoch", waiting.masterEpoch)
                    .addKeyValue("took_ms", clock.nowMs() - waiting.askedMs)
                    .log("event=switched_over");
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
