package io.mqcontroller.controller.loop;

import io.mqcontroller.controller.api.ControllerObserver;
import io.mqcontroller.controller.api.ControllerService;
import io.mqcontroller.controller.api.ControllerView;
import io.mqcontroller.controller.api.Reply;
import io.mqcontroller.controller.api.RoleNotifier;
import io.mqcontroller.controller.decide.ElectionPolicy;
import io.mqcontroller.controller.history.EventHistory;
import io.mqcontroller.controller.mastership.ControllerSettings;
import io.mqcontroller.controller.replication.ReplicatedState;
import io.mqcontroller.controller.replication.StateCheckpoint;
import io.mqcontroller.controller.status.SurvivalMessages;
import io.mqcontroller.proto.controller.PlaceSurvival;
import io.mqcontroller.raft.core.Bytes;
import io.mqcontroller.raft.core.NodeId;
import io.mqcontroller.raft.node.FaultHandler;
import io.mqcontroller.raft.node.RaftNode;
import io.mqcontroller.raft.node.StateMachine;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.LongSupplier;

/**
 * Runs a {@link ControllerCore} on a thread of its own, with the events from a mailbox and the time. Created and
 * started before its {@link RaftNode}, and closed after it.
 */
public final class ControllerLoop implements AutoCloseable, LoopService.EventQueue {
    /** Longest pause between two turns, so that a stall of the process can be recognised. */
    private static final long MAX_SLEEP_MS = 100;

    /** Size of the history: more than an operator reads, and a few megabytes. */
    private static final int MAX_EVENTS = 2_000;

    private final ControllerObserver observer;
    private final LongSupplier monotonicMs;
    private final FaultHandler faults;
    private final Mailbox mailbox;
    private final RaftConsensus consensus;
    private final ControllerCore core;
    private final EventHistory history = new EventHistory(MAX_EVENTS);
    private final StateMachine stateMachine;
    private final ControllerService service;
    private final Thread thread;

    private volatile ControllerView view = ControllerView.EMPTY;
    private volatile long viewAsOfMs;
    private volatile StateCheckpoint checkpoint = StateCheckpoint.NONE;
    private volatile boolean stopping;

    /**
     * @param monotonicMs monotonic clock
     * @param faults told when a committed record cannot be replayed: the process must end then
     */
    public ControllerLoop(
            NodeId self,
            ControllerSettings settings,
            ElectionPolicy policy,
            RoleNotifier notifier,
            ControllerObserver observer,
            LongSupplier monotonicMs,
            FaultHandler faults) {
        this.observer = observer;
        this.monotonicMs = monotonicMs;
        this.faults = faults;
        mailbox = new Mailbox(ControllerSettings.MAILBOX_CAPACITY);
        consensus = new RaftConsensus(self, mailbox);
        core = new ControllerCore(settings, consensus, policy, notifier, observer, history, System::currentTimeMillis);
        stateMachine = new LoopStateMachine(mailbox, core::formatInUse);
        service = new LoopService(this);
        thread = new Thread(this::run, "controller-loop");
    }

    /** The state machine for the {@link RaftNode}. */
    public StateMachine stateMachine() {
        return stateMachine;
    }

    public ControllerService service() {
        return service;
    }

    /** Starts the thread. Called before {@link RaftNode#start}, because that needs this loop to restore its snapshot. */
    public void start(RaftNode node) {
        consensus.connect(node);
        node.onApplicationMessage(this::onApplicationMessage);
        thread.start();
    }

    /** Snapshot of the controller's state, about a second old; any thread. */
    public ControllerView view() {
        return view;
    }

    /** Which losses the controllers' majority would survive now; empty unless this controller leads. Any thread, after {@link #start}. */
    public List<PlaceSurvival> quorum() {
        return SurvivalMessages.of(core.quorum());
    }

    /** The age of the oldest liveness in {@link #view}. It keeps growing if the loop hangs. Any thread. */
    public long viewAgeMs() {
        return Math.max(0, monotonicMs.getAsLong() - viewAsOfMs);
    }

    /** The newest state that can be compared with that of other controllers; any thread. */
    public StateCheckpoint checkpoint() {
        return checkpoint;
    }

    /** The events of the Raft entries that this controller has applied. */
    public EventHistory history() {
        return history;
    }

    /**
     * The replicated state after this entry, or the newest for 0; empty if it is no longer kept. Completed on the
     * loop's thread, or never if the loop ends before.
     */
    public CompletionStage<Optional<ReplicatedState>> stateAt(long index) {
        CompletableFuture<Optional<ReplicatedState>> state = new CompletableFuture<>();
        if (!offer(new ControllerEvent.StateAt(index, state::complete), "state")) {
            state.complete(Optional.empty());
        }
        return state;
    }

    /** Number of events that wait for the loop; any thread. */
    public int mailboxDepth() {
        return mailbox.depth();
    }

    /** Whether the loop is running; any thread. */
    public boolean isRunning() {
        return thread.isAlive() && !stopping;
    }

    /** Tells whether brokers wait at the port for a handshake; any thread. */
    public void brokersWait(boolean now) {
        mailbox.put(new ControllerEvent.BrokersWait(now));
    }

    /** Tells the IP addresses of the names under which replicas without a binding are recorded; any thread. */
    public void hostsResolved(Map<String, List<String>> addresses) {
        mailbox.put(new ControllerEvent.HostsResolved(addresses));
    }

    /** Has masters chosen by {@code policy} from the next turn on; any thread. */
    public void changePolicy(ElectionPolicy policy) {
        mailbox.put(new ControllerEvent.PolicyChanged(policy));
    }

    /** Tells the new value of {@code groupsWithOneReplica}; any thread. */
    public void expectOneReplicaIn(List<String> names) {
        mailbox.put(new ControllerEvent.OneReplicaExpected(names));
    }

    /** Tells the new value of {@code controllerZones}; any thread. */
    public void changeZones(SortedMap<String, String> zones) {
        mailbox.put(new ControllerEvent.ZonesChanged(zones));
    }

    /** Stops the thread after the waiting events have been processed. Later requests are answered with "not leader". */
    @Override
    public void close() {
        stopping = true;
        mailbox.wake();
        boolean interrupted = false;
        while (thread.isAlive()) {
            try {
                thread.join();
            } catch (InterruptedException e) {
                interrupted = true;
            }
        }
        core.turn(monotonicMs.getAsLong(), List.of(new ControllerEvent.Following(0, Optional.empty())));
        refuseRest();
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    @Override
    public boolean offer(ControllerEvent event, String what) {
        if (!mailbox.offer(event)) {
            observer.onMailboxFull(what);
            return false;
        }
        if (stopping && !thread.isAlive()) {
            refuseRest();
        }
        return true;
    }

    @Override
    public void put(ControllerEvent event) {
        mailbox.put(event);
    }

    private void onApplicationMessage(NodeId from, Bytes payload) {
        offer(new ControllerEvent.Relayed(from, payload), "relay");
    }

    private void run() {
        try {
            while (!stopping || mailbox.depth() > 0) {
                long nowMs = monotonicMs.getAsLong();
                long sleepMs = stopping ? 0 : Math.max(0, Math.min(MAX_SLEEP_MS, core.nextDueMs() - nowMs));
                List<ControllerEvent> events = core.awaitsRound()
                        ? mailbox.takeAfterRound(ControllerSettings.MAX_TURN_EVENTS, sleepMs)
                        : mailbox.take(ControllerSettings.MAX_TURN_EVENTS, sleepMs);
                core.turn(monotonicMs.getAsLong(), events);
                view = core.view();
                viewAsOfMs = core.viewAsOfMs();
                checkpoint = core.checkpoint();
            }
        } catch (RuntimeException | Error e) {
            stopping = true;
            faults.onFatal("the controller loop cannot continue", e);
        }
    }

    private synchronized void refuseRest() {
        for (ControllerEvent event : mailbox.take(Integer.MAX_VALUE, 0)) {
            if (event instanceof ControllerEvent.Ask<?, ?> ask) {
                ask.answer().accept(new Reply.NotLeader<>(Optional.empty()));
            }
        }
    }
}
