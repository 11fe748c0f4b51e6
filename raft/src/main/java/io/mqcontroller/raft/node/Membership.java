package io.mqcontroller.raft.node;

import static io.mqcontroller.shared.log.Quoted.quoted;

import io.mqcontroller.raft.core.Configuration;
import io.mqcontroller.raft.core.ConfiguredMember;
import io.mqcontroller.raft.core.Effect;
import io.mqcontroller.raft.core.NodeId;
import io.mqcontroller.raft.core.RaftStatus;
import io.mqcontroller.raft.core.RoleName;
import io.mqcontroller.raft.transport.Refusal;
import io.mqcontroller.raft.transport.Transport;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Applies the configuration to this node: keeps the transport's links to the right members, tells the node's
 * {@link MemberState}, and answers callers that wait for a change of the members. Owned by the Raft thread, unless a
 * method says otherwise.
 */
final class Membership {
    private static final Logger LOG = LoggerFactory.getLogger(Membership.class);

    private final NodeId self;
    private final Transport transport;
    private final RaftListener listener;
    private final Map<Long, CompletableFuture<MembershipResult>> waiting = new HashMap<>();
    private final AtomicReference<Optional<Refusal>> refusal = new AtomicReference<>(Optional.empty());
    private final long farewellMs;
    private long lastChangeId;
    private Configuration inForce = Configuration.NONE;
    /**
     * The members to which there are links: those of the configuration in force, and for a while those that were
     * removed.
     */
    private SortedMap<NodeId, String> reached = new TreeMap<>();
    /** When to close the links to removed members; known when their removal is committed. */
    private OptionalLong partAtMs = OptionalLong.empty();

    private boolean parted = true;

    /** @param farewellMs how long links to removed members stay open */
    Membership(NodeId self, long farewellMs, Transport transport, RaftListener listener) {
        this.self = self;
        this.farewellMs = farewellMs;
        this.transport = transport;
        this.listener = listener;
    }

    long add(CompletableFuture<MembershipResult> done) {
        waiting.put(++lastChangeId, done);
        return lastChangeId;
    }

    void onConfigurationChanged(Effect.ConfigurationChanged effect) {
        Configuration now = effect.configuration();
        LOG.atInfo()
                .addKeyValue("index", effect.index())
                .addKeyValue("configuration", quoted(now))
                .log("event=configuration_changed");
        inForce = now;
        parted = false;
        partAtMs = OptionalLong.empty();
        reached.putAll(others());
        transport.reach(reached);
        listener.onConfigurationChanged(now, effect.index());
    }

    private SortedMap<NodeId, String> others() {
        SortedMap<NodeId, String> others = new TreeMap<>();
        for (ConfiguredMember member : inForce.members().values()) {
            if (!member.id().equals(self)) {
                others.put(member.id(), member.address());
            }
        }
        return others;
    }

    void onChanged(Effect.MembershipChanged effect) {
        LOG.atInfo()
                .addKeyValue("configuration", quoted(effect.configuration()))
                .log("event=membership_changed");
        complete(effect.changeId(), new MembershipResult.Done(effect.configuration()));
    }

    void onRejected(Effect.MembershipChangeRejected effect) {
        LOG.atInfo().addKeyValue("reason", effect.rejection()).log("event=membership_change_rejected");
        complete(effect.changeId(), new MembershipResult.NotDone(effect.rejection(), effect.leader()));
    }

    private void complete(long changeId, MembershipResult result) {
        Optional.ofNullable(waiting.remove(changeId)).ifPresent(done -> done.complete(result));
    }

    /** Answers all waiting callers that the outcome is unknown: this node will not learn it. */
    void endAllAsUnknown() {
        List<CompletableFuture<MembershipResult>> ended = new ArrayList<>(waiting.values());
        waiting.clear();
        ended.forEach(done -> done.complete(new MembershipResult.Unknown()));
    }

    /**
     * Called after each turn. Links to removed members are closed, and those members told so, only some time after the
     * removal is committed: before, their votes may be needed; and a leader that was removed needs answers until it has
     * handed leadership on.
     */
    void settle(RaftStatus status, long nowMs) {
        if (parted || status.commitIndex() < status.configurationIndex()) {
            return;
        }
        if (partAtMs.isEmpty()) {
            partAtMs = OptionalLong.of(nowMs + farewellMs);
        } else if (nowMs >= partAtMs.getAsLong()) {
            parted = true;
            reached = others();
            transport.reach(reached);
            transport.refuse(inForce.removed());
        }
    }

    /** A peer has refused this member permanently. Any thread. */
    void onRefused(NodeId peer, Refusal why) {
        if (refusal.getAndSet(Optional.of(why)).equals(Optional.of(why))) {
            return;
        }
        if (why == Refusal.REMOVED) {
            LOG.atWarn()
                    .addKeyValue("self", self)
                    .addKeyValue("told_by", peer)
                    .addKeyValue(
                            "cause",
                            quoted("this member was removed: it no longer participates, and you can stop its process"))
                    .log("event=removed_from_cluster");
        } else {
            LOG.atError()
                    .addKeyValue("self", self)
                    .addKeyValue("told_by", peer)
                    .addKeyValue(
                            "cause",
                            quoted(self + " has lost the store that it joined with, and cannot vote with an empty one."
                                    + " Remove " + self
                                    + " from the cluster, and add this machine again under a new id"))
                    .log("event=store_lost");
        }
    }

    /**
     * Whether this member may ask for votes. A removed member must not, for no other member would hear it. A leader
     * may: it learns of its removal from its own log.
     */
    boolean mayCampaign(RaftStatus status) {
        return refusal.get().isEmpty() || status.role() == RoleName.LEADER;
    }

    /** The state of this node. Any thread. */
    MemberState stateOf(RaftStatus status, boolean formed) {
        Configuration now = status.configuration();
        if (refusal.get().equals(Optional.of(Refusal.ANOTHER_STORE))) {
            return MemberState.STORE_LOST;
        } else if (refusal.get().isPresent() || now.removed().contains(self)) {
            return MemberState.REMOVED;
        } else if (!formed) {
            return MemberState.FORMING;
        } else if (now.isVoter(self)) {
            return MemberState.VOTER;
        }
        return now.isMember(self) ? MemberState.LEARNER : MemberState.WAITING_TO_JOIN;
    }
}
