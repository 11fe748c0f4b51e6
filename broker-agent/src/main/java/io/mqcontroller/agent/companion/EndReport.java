package io.mqcontroller.agent.companion;

import io.mqcontroller.agent.core.LostCall;
import io.mqcontroller.agent.runtime.Clock;
import io.mqcontroller.agent.runtime.LostCallCodec;
import io.mqcontroller.proto.controller.BrokerEnd;
import io.mqcontroller.proto.controller.BrokerEndedRequest;
import io.mqcontroller.proto.controller.ClientFrame;
import io.mqcontroller.proto.controller.GroupName;
import io.mqcontroller.proto.controller.GroupReply;
import io.mqcontroller.proto.controller.GroupRequest;
import io.mqcontroller.proto.controller.GroupView;
import io.mqcontroller.proto.controller.LostCallsRequest;
import io.mqcontroller.proto.controller.ReplicaView;
import java.util.List;
import java.util.Optional;

/** Tells all controllers that the broker takes no writes any more, and learns from the leader who is master now. */
public final class EndReport implements AutoCloseable {
    /** The leader responds to a report before it elects, so the next responses are the likeliest to name the successor. */
    private static final int IMMEDIATE_REPEATS = 3;

    private final LastWill will;
    private final ControllerLinks controllers;
    private final long requestId;
    private final GroupName group;

    private GroupView newest = GroupView.getDefaultInstance();
    private boolean assessed;
    private boolean dispensable;
    private BrokerEnd reported = BrokerEnd.BROKER_END_UNSPECIFIED;
    private long downSinceMs;
    private int repeats;
    private boolean changed;

    public EndReport(LastWill will, ControllerLinks controllers) {
        this.will = will;
        this.controllers = controllers;
        group = GroupName.newBuilder()
                .setCluster(will.cluster())
                .setBrokerName(will.brokerName())
                .build();
        requestId = controllers.register(this::onResponse);
    }

    /** Asks for the group as it is. To be called again and again, like {@link #send}. */
    public void ask() {
        send(ClientFrame.newBuilder().setGroup(GroupRequest.newBuilder().setGroup(group)));
    }

    /**
     * Sends the report without waiting. Call it repeatedly, because only the leader responds, and the leader may change.
     *
     * @param downMs how long ago the broker exited or began to hang
     */
    public void send(BrokerEnd observed, long downMs) {
        synchronized (this) {
            reported = observed;
            downSinceMs = Clock.monotonicMs() - downMs;
        }
        send(ClientFrame.newBuilder()
                .setBrokerEnded(BrokerEndedRequest.newBuilder()
                        .setGroup(group)
                        .setBrokerId(will.brokerId())
                        .setMasterEpoch(will.masterEpoch())
                        .setObserved(observed)
                        .setDownMs(downMs)));
    }

    /** Has the leader pass these calls to the {@link #successor}. It is tried once, because clients also have their timeouts. */
    public void handOver(List<LostCall> calls) {
        long successor = masterId();
        for (int from = 0; from < calls.size(); from += LostCallCodec.MAX_PER_MESSAGE) {
            send(ClientFrame.newBuilder()
                    .setLostCalls(LostCallsRequest.newBuilder()
                            .setGroup(group)
                            .setBrokerId(will.brokerId())
                            .setSuccessor(successor)
                            .setCalls(LostCallCodec.encode(calls.subList(
                                    from, Math.min(calls.size(), from + LostCallCodec.MAX_PER_MESSAGE))))));
        }
    }

    private synchronized long masterId() {
        return newest.getMaster();
    }

    private void send(ClientFrame.Builder content) {
        controllers.send(will, content.setRequestId(requestId).build());
    }

    /** Waits for a response with a newer masterEpoch than at the last call, or for the timeout. */
    synchronized void awaitChange(long timeoutMs) throws InterruptedException {
        long beganNanos = System.nanoTime();
        for (long leftMs = timeoutMs; !changed && leftMs > 0; leftMs = timeoutMs - Clock.msSince(beganNanos)) {
            wait(leftMs);
        }
        changed = false;
    }

    /** Returns whether a leader has responded within the timeout, also about a group that has never had a master. */
    synchronized boolean awaitResponse(long timeoutMs) throws InterruptedException {
        long beganNanos = System.nanoTime();
        for (long leftMs = timeoutMs; !assessed && leftMs > 0; leftMs = timeoutMs - Clock.msSince(beganNanos)) {
            wait(leftMs);
        }
        return assessed;
    }

    public synchronized boolean isAnswered() {
        return newest.getMasterEpoch() > 0;
    }

    /** Whether the broker is master by record, and the group would accept writes under another replica that has all messages. */
    synchronized boolean isReplaceable() {
        return dispensable
                && newest.getMaster() == will.brokerId()
                && newest.getMasterEpoch() == will.masterEpoch()
                && newest.getReplicasList().stream()
                        .anyMatch(replica -> replica.getBrokerId() != will.brokerId()
                                && replica.getAlive()
                                && newest.getSyncStateSetList().contains(replica.getBrokerId()));
    }

    /** The address of the master that was elected after the broker's end. */
    public synchronized Optional<String> successor() {
        return newest.getMasterEpoch() == will.masterEpoch()
                ? Optional.empty()
                : newest.getReplicasList().stream()
                        .filter(replica ->
                                replica.getBrokerId() == newest.getMaster() && replica.getBrokerId() != will.brokerId())
                        .map(ReplicaView::getAddress)
                        .findFirst();
    }

    /** Whether the leader has said that the group accepts writes without the broker. */
    synchronized boolean isDispensable() {
        return dispensable;
    }

    /** Whether the leader has said the opposite. */
    public synchronized boolean isNeeded() {
        return assessed && !dispensable;
    }

    void onResponse(GroupReply reply) {
        take(reply);
        if (takeRepeat()) {
            send(reported(), downMs());
        }
    }

    private synchronized boolean takeRepeat() {
        return reported != BrokerEnd.BROKER_END_UNSPECIFIED && successor().isEmpty() && repeats++ < IMMEDIATE_REPEATS;
    }

    private synchronized void take(GroupReply reply) {
        if (reply.getGroup().getMasterEpoch() > newest.getMasterEpoch()) {
            changed = true;
        }
        if (reply.getGroup().getMasterEpoch() >= newest.getMasterEpoch()) {
            newest = reply.getGroup();
            assessed = true;
            dispensable = reply.getRedundancy().getDispensableList().contains(will.brokerId());
        }
        notifyAll();
    }

    @Override
    public void close() {
        controllers.unregister(requestId);
    }

    private synchronized BrokerEnd reported() {
        return reported;
    }

    private synchronized long downMs() {
        return Clock.monotonicMs() - downSinceMs;
    }
}
