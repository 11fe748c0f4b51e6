package io.mqcontroller.it.application;

import io.mqcontroller.it.broker.Broker;
import io.mqcontroller.it.check.EventWindow;
import io.mqcontroller.it.check.Headroom;
import io.mqcontroller.it.cluster.TestCluster;
import io.mqcontroller.it.fault.Fault;
import io.mqcontroller.it.remoting.RemotingClient;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** Causes events under a running application, one after the other, and records the window of each. */
public final class EventRunner {
    /** Longer than a message's delay and a consumer's commit interval, so that an event's window has what the fault puts at risk. */
    private static final long LEAD_IN_MS = 7_000;
    /** Longer than the clients' route refresh, so that the next step finds them at the new master. */
    private static final long ROLE_CHANGE_MS = 31_000;

    private static final Duration HEADROOM_WAIT = Duration.ofSeconds(20);

    private static final long OUTAGE_MS = 20_000;
    /** Several leases long. */
    private static final long CONTROLLER_OUTAGE_MS = 8_000;

    private final ReferenceCluster cluster;
    private final TestCluster servers;
    private final ReferenceApplication application;
    private final List<EventWindow> windows = new ArrayList<>();
    private long beginMs;
    private long struckMs;

    /** Returns when the application has started up. The first window begins then, and the others follow without a gap. */
    public EventRunner(ReferenceCluster cluster, ReferenceApplication application) {
        this.cluster = cluster;
        this.application = application;
        servers = cluster.servers();
        application.awaitBalanced();
        application.startRequests();
        beginMs = System.currentTimeMillis();
    }

    public List<EventWindow> windows() {
        return List.copyOf(windows);
    }

    /** Measures the headroom at the end of the next event's lead-in, which only a saturated machine prolongs. */
    public Headroom awaitHeadroom() {
        sleepUntil(beginMs + LEAD_IN_MS - Headroom.SAMPLE.toMillis());
        return Headroom.await(HEADROOM_WAIT);
    }

    public EventWindow run(ReferenceEvent event) {
        return run(event.toString(), actionOf(event));
    }

    /** Runs any procedure as an event. Its window ends when all replicas are in sync and messages flow. */
    public EventWindow run(String name, Runnable action) {
        sleepUntil(beginMs + LEAD_IN_MS);
        struckMs = System.currentTimeMillis();
        action.run();
        servers.awaitAllInSync();
        application.awaitFlow();
        EventWindow window = new EventWindow(name, beginMs, struckMs, System.currentTimeMillis());
        System.out.println(window);
        windows.add(window);
        beginMs = window.endMs();
        return window;
    }

    private Runnable actionOf(ReferenceEvent event) {
        return switch (event) {
            case BOTH_SLAVES_DOWN -> this::loseBothSlaves;
            case MASTER_HANGS -> () -> fail(servers.master(), Fault.FROZEN, ROLE_CHANGE_MS);
            case MASTER_RESTARTED -> this::restartMaster;
            case MASTER_KILLED -> () -> fail(servers.master(), Fault.KILLED, ROLE_CHANGE_MS);
            case SWITCHOVER_WITH_REBALANCE ->
                () -> changeRole(() -> application.whileOrderedQueuesAreHeld(this::switchOver));
            case MASTER_STOPPED -> () -> fail(servers.master(), Fault.ENDED, ROLE_CHANGE_MS);
            case ROLL -> this::roll;
            case DRAIN -> this::drainMaster;
            case SWITCHOVER -> () -> changeRole(this::switchOver);
            case SLAVE_HANGS -> () -> fail(cluster.slaves().get(0), Fault.FROZEN, 0);
            case SLAVE_KILLED -> () -> fail(cluster.slaves().get(0), Fault.KILLED, 0);
            case CONTROLLERS_DOWN -> this::loseControllers;
            case NO_FAULT -> () -> {};
        };
    }

    /** The application must recover while the fault lasts. */
    private void fail(Broker broker, Fault fault, long atLeastMs) {
        strike(broker, fault);
        application.awaitFlow();
        sleepUntil(struckMs + atLeastMs);
        fault.heal(broker);
    }

    private void strike(Broker broker, Fault fault) {
        boolean wasMaster = broker == servers.master();
        fault.strike(broker);
        if (wasMaster && fault == Fault.KILLED) {
            // Until then the kernel refuses connections, and no process could hold a send.
            servers.await("the companion has the master's port", 10, () -> RemotingClient.canConnect(broker.address()));
        }
        struckMs = System.currentTimeMillis();
        cluster.awaitContinuesWithout(broker);
    }

    private void restartMaster() {
        Broker master = servers.master();
        changeRole(() -> {
            strike(master, Fault.KILLED);
            master.start();
        });
    }

    private void loseBothSlaves() {
        List<Broker> slaves = cluster.slaves();
        slaves.forEach(Fault.KILLED::strike);
        struckMs = System.currentTimeMillis();
        sleepUntil(struckMs + OUTAGE_MS);
        slaves.forEach(Fault.KILLED::heal);
    }

    private void loseControllers() {
        servers.controllers().killAll();
        sleepUntil(struckMs + CONTROLLER_OUTAGE_MS);
        application.awaitFlow();
        servers.heal();
    }

    private void drainMaster() {
        String group = "--group=" + servers.groupName();
        String id = "--id=" + servers.master().id().orElseThrow();
        changeRole(() -> cluster.mqctl("drain", group, id, "--wait", "--settle=1ms"));
        cluster.mqctl("undrain", group, id);
    }

    /** The brokers are children of this process, so the roll's command only requests each restart. */
    private void roll() {
        String request = servers.folder().resolve("restart-").toString();
        CompletableFuture<String> roll = CompletableFuture.supplyAsync(
                () -> cluster.mqctl("roll", "--exec", "touch '" + request + "{id}'", "--state=roll", "--yes"));
        servers.await("the roll has ended", ReferenceCluster.COMMAND_TIMEOUT_S, () -> {
            for (Broker broker : servers.brokers()) {
                if (Files.deleteIfExists(Path.of(request + broker.id().orElseThrow()))) {
                    Fault.ENDED.strike(broker);
                    Fault.ENDED.heal(broker);
                }
            }
            return roll.isDone();
        });
        roll.join();
    }

    private void changeRole(Runnable change) {
        change.run();
        sleepUntil(struckMs + ROLE_CHANGE_MS);
    }

    private void switchOver() {
        cluster.mqctl("group", "switchover", servers.groupName());
        struckMs = System.currentTimeMillis();
    }

    private static void sleepUntil(long wallMs) {
        try {
            TimeUnit.MILLISECONDS.sleep(wallMs - System.currentTimeMillis());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted", e);
        }
    }
}
