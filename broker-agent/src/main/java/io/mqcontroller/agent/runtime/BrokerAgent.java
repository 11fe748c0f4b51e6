package io.mqcontroller.agent.runtime;

import io.mqcontroller.agent.core.AgentCore;
import io.mqcontroller.agent.core.AgentEvent;
import io.mqcontroller.agent.core.AgentState;
import io.mqcontroller.agent.core.AgentStatus;
import io.mqcontroller.agent.core.BrokerReport;
import io.mqcontroller.agent.core.Identity;
import io.mqcontroller.agent.core.ReplicaView;
import io.mqcontroller.agent.core.SlaveProgress;
import io.mqcontroller.agent.core.Unfitness;
import io.mqcontroller.agent.core.replica.AgentListener;
import io.mqcontroller.agent.core.replica.LogPosition;
import io.mqcontroller.agent.jobs.Job;
import io.mqcontroller.agent.jobs.JobKind;
import io.mqcontroller.agent.jobs.JobScope;
import io.mqcontroller.agent.jobs.OwnThread;
import io.mqcontroller.proto.controller.AgentDiagnostics;
import io.mqcontroller.proto.controller.AgentDiagnosticsRequest;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The agent of one broker: the core with its threads and connections. Its thread takes events from the mailbox, one by
 * one, lets the core decide and carries out the core's actions.
 *
 * <p>The broker starts fenced: {@link WritePermit} refuses everything until the agent has been told a role.
 */
public final class BrokerAgent {

    /** Limit of the mailbox: an agent that is so far behind has other troubles than those it would be told of. */
    private static final int MAX_MAIL = 10_000;

    private static final long ANNOUNCE_STOP_MS = 200;
    private static final long UNTIL_WOKEN_MS = TimeUnit.HOURS.toMillis(1);

    private final AgentConfig config;
    private final BrokerReplica replica;
    private final WritePermit permit;
    private final AgentListener listener;
    private final AgentCore core;
    private final Clock clock = new Clock();
    private final BlockingQueue<AgentEvent> mailbox = new LinkedBlockingQueue<>(MAX_MAIL);
    private final AtomicBoolean looksSoon = new AtomicBoolean();
    private final CountDownLatch stopped = new CountDownLatch(1);
    private final JobScope jobs = new JobScope();
    private final Job storeControllers = jobs.add(JobKind.STORE_CONTROLLERS);
    private final PeerQuestions peers;
    private final StoreProbe probe;
    private final Controllers controllers;
    private final long resolvePeriodMs;
    private final ControllerLink link;
    private final ActionExecutor executor;
    private final Thread thread;
    private long revokedEpoch;
    private volatile AgentStatus status;
    private volatile Runnable whenRoleChanges = () -> {};
    private volatile List<ReplicaView> replicas = List.of();
    private volatile boolean ended;
    private volatile boolean failed;

    /** @param permit the permit that the broker asks */
    public BrokerAgent(
            AgentConfig config,
            BrokerReplica replica,
            WritePermit permit,
            Controllers controllers,
            ControllerAccess access,
            AgentListener listener) {
        this(config, replica, permit, controllers, access, JobKind.RESOLVE_CONTROLLERS.periodMs(), listener);
    }

    BrokerAgent(
            AgentConfig config,
            BrokerReplica replica,
            WritePermit permit,
            Controllers controllers,
            ControllerAccess access,
            long resolvePeriodMs,
            AgentListener listener) {
        this.config = config;
        this.resolvePeriodMs = resolvePeriodMs;
        this.replica = replica;
        this.permit = permit;
        this.listener = listener;
        core = new AgentCore(config.settings());
        ControllerCodec codec = new ControllerCodec(config, replica::describe);
        peers = new PeerQuestions(codec.group(), replica, this::tell);
        probe = new StoreProbe(replica);
        this.controllers = controllers;
        link = new ControllerLink(codec, replica, controllers, access, text -> listener.warn(text, null), this::tell);
        executor = new ActionExecutor(
                new ActionExecutor.Parts(config, link, replica, permit, clock, peers, probe, listener),
                this::tell,
                stopped::countDown);
        thread = OwnThread.CORE.newThread(AgentFailure.ifEnds(this::run));
    }

    /** Makes the replica's saved tails known to the controllers, and accessible through them. To be called before {@link #start}. */
    public void serveTruncations(TruncationHandler handler) {
        link.serveTruncations(handler);
    }

    /** Makes the broker follow the central settings. To be called before {@link #start}. */
    public void serveSettings(SettingsHandler handler) {
        link.serveSettings(handler);
    }

    /** Makes the broker's diagnostics accessible through the controllers. The collector must not block. To be called before {@link #start}. */
    public void serveDiagnostics(Function<AgentDiagnosticsRequest, CompletionStage<AgentDiagnostics>> collector) {
        link.serveDiagnostics(collector);
    }

    /** Keeps this up to date with the hosts that the controllers trust. To be called before {@link #start}. */
    public void maintain(HostTrust trust) {
        link.tellTrustedRanges(trust::learn);
    }

    /**
     * Starts the agent. The broker's store must be open; its ports need not be.
     *
     * @throws IOException if the identity file can't be read: nothing was begun
     */
    public void start() throws IOException {
        IdentityFile file = new IdentityFile(config.identityFile());
        Optional<Identity> identity = file.read();
        try {
            link.useSecret(file.secret());
        } catch (IOException e) {
            // A full disk must not keep a broker from serving its messages.
            listener.warn(
                    "cannot read or store the secret beside " + config.identityFile() + " (" + e
                            + "); if this broker moves to another host, an operator must admit that",
                    null);
        }
        config.notices().forEach(listener::info);
        probe.run();
        replica.findLastWriter(config.settings().address());
        String checkCode = config.settings().address() + ";" + System.currentTimeMillis();
        tell(new AgentEvent.Started(identity, checkCode, controllers.seeds(), controllers.named(), report()));
        storeControllers.start(() -> {
            controllers.save();
            return UNTIL_WOKEN_MS;
        });
        thread.start();
        jobs.add(JobKind.PROBE_STORE).repeat(probe::run);
        jobs.add(JobKind.RESOLVE_CONTROLLERS).startAfter(resolvePeriodMs, () -> {
            tell(new AgentEvent.ControllersResolved(controllers.seeds()));
            return resolvePeriodMs;
        });
    }

    /**
     * Makes the agent look at the replica's slaves soon, because something about them has changed. Any thread; cheap.
     */
    public void lookSoon() {
        if (looksSoon.compareAndSet(false, true)) {
            mailbox.offer(new AgentEvent.Woken());
        }
    }

    /** Runs this on the agent's thread after the state or the epoch in its {@link #status} has changed. It must not block. */
    public void onRoleChange(Runnable action) {
        whenRoleChanges = action;
    }

    /** Answers a question of another agent that came over the broker's port. Any thread. */
    public CompletionStage<byte[]> askedByPeer(byte[] question) {
        return peers.asked(question);
    }

    /** A request that another agent responds to without promising anything. Any thread. */
    public byte[] peerPing() {
        return peers.ping();
    }

    /** The addresses at which a leader of the controllers can be expected, and that of the present one. May wait for the name service. */
    public List<String> controllers() {
        List<String> leader =
                Stream.ofNullable(status).map(AgentStatus::controller).toList();
        return Stream.of(controllers.current(), leader)
                .flatMap(List::stream)
                .filter(address -> !address.isEmpty())
                .distinct()
                .toList();
    }

    /** The replicas of the group, as the controllers have told them last; none before that. Any thread. */
    public List<ReplicaView> replicas() {
        return replicas;
    }

    /** The status of the agent; null before {@link #start}. Any thread. */
    public AgentStatus status() {
        return status;
    }

    /** Whether an internal error has fenced the broker until it is restarted. Any thread. */
    public boolean hasFailed() {
        return failed;
    }

    /** Why this replica should not be master; empty: no reason. Any thread. */
    public String unfit() {
        return Unfitness.textOf(probe.unfit());
    }

    /**
     * Hands a master's role over, fences the broker, and waits until a controller has taken the role, but no longer than
     * {@code withinMs}. The broker goes on copying or serving reads; writes are over for this process.
     */
    public void resign(long withinMs) {
        announceStop();
        tell(new AgentEvent.StopRequested());
        try {
            if (!stopped.await(withinMs, TimeUnit.MILLISECONDS)) {
                // The master may still be preparing.
                permit.pause();
                listener.warn("the controllers did not take the role back within " + withinMs + " ms", null);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** A slave closes its connection immediately afterwards, so it waits a moment. A broker without a role may be a rejected copy. */
    private void announceStop() {
        AgentStatus now = status;
        if (now != null && (now.state() == AgentState.MASTER || now.state() == AgentState.SLAVE)) {
            try {
                link.announceStop(now.brokerId(), now.state() == AgentState.SLAVE ? ANNOUNCE_STOP_MS : 0);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }
    }

    /** Ends all threads. Without {@link #resign} before it, the role is kept until the lease has run out. */
    public void close() {
        ended = true;
        thread.interrupt();
        executor.close();
        jobs.end();
    }

    private void tell(AgentEvent event) {
        if (!mailbox.offer(event) && !ended) {
            listener.warn("the agent is " + MAX_MAIL + " events behind; it does not learn of " + event, null);
        }
    }

    private void run() {
        while (!ended) {
            try {
                AgentEvent next = nextEvent();
                if (permit.revokedEpoch() > revokedEpoch) {
                    revokedEpoch = permit.revokedEpoch();
                    step(new AgentEvent.PermitRevoked(Math.toIntExact(revokedEpoch)));
                }
                step(next);
            } catch (InterruptedException e) {
                // The agent ends, or the thread was woken for nothing.
            } catch (RuntimeException | Error e) {
                // A core that has failed half-way can't be trusted with a permit; what was granted runs out by itself.
                failed = true;
                executor.fenceForGood();
                listener.warn("the agent failed; the broker is fenced until it is restarted", e);
                if (!ended) {
                    throw e;
                }
            }
        }
    }

    private AgentEvent nextEvent() throws InterruptedException {
        long waitMs = core.nextDueMs() - clock.nowMs();
        AgentEvent event = waitMs > 0 ? mailbox.poll(Math.min(waitMs, 60_000), TimeUnit.MILLISECONDS) : mailbox.poll();
        if (event == null || event instanceof AgentEvent.Woken) {
            looksSoon.set(false);
            return new AgentEvent.Tick(report());
        }
        return event;
    }

    private void step(AgentEvent event) {
        core.step(clock.nowMs(), event).forEach(executor::execute);
        AgentStatus before = status;
        status = core.status();
        if (before == null || before.state() != status.state() || before.roleEpoch() != status.roleEpoch()) {
            whenRoleChanges.run();
        }
        if (controllers.learn(core.controllers())) {
            storeControllers.wake();
        }
        replicas = core.replicas();
        executor.brokerId(status.brokerId());
    }

    private BrokerReport report() {
        // In this order: a slave that is ahead of a later position has other data.
        List<SlaveProgress> slaves = replica.slaves();
        LogPosition position = replica.position();
        return new BrokerReport(
                position.lastEpoch(),
                position.maxOffset(),
                position.confirmOffset(),
                position.epochStartOffset(),
                replica.wantedAckRule(),
                replica.minInSyncReplicas(),
                probe.unfit(),
                slaves,
                replica.switchProgress(),
                replica.mayWithhold(),
                replica.syncedOffset());
    }
}
