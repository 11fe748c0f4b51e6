package io.mqcontroller.screens;

import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.Callable;

/** Plays a broker towards real controllers. It has no store, and sends heartbeats until it is killed. */
abstract class ScriptedBroker {
    /** Only a closed connection makes a broker dead, however slow the test's machine is. */
    static final long TIMEOUT_MS = 600_000;

    static final long LOG_END = 10_000;

    final ScriptedGroup group;
    final long id;
    final String host;
    final String address;
    private volatile boolean alive = true;

    ScriptedBroker(ScriptedGroup group, long id, String host, int port) {
        this.group = group;
        this.id = id;
        this.host = host;
        address = host + ":" + port;
    }

    /** Takes its id, registers, and sends its first heartbeat. */
    abstract void join();

    abstract void askForMaster();

    /** As master, replaces the SyncStateSet. */
    abstract void alterSyncStateSet(Set<Long> members);

    abstract void sendHeartbeat() throws IOException;

    abstract void disconnect();

    boolean isAlive() {
        return alive;
    }

    synchronized void beat() {
        try {
            if (alive) {
                sendHeartbeat();
            }
        } catch (IOException controllerStopped) {
            // The next heartbeat connects again.
            disconnect();
        }
    }

    synchronized void kill() {
        alive = false;
        disconnect();
    }

    /** Repeats a request until it succeeds, as a broker does. */
    void insist(Callable<String> rejection) {
        await().atMost(ScriptedCluster.PATIENCE)
                .pollInSameThread()
                .dontCatchUncaughtExceptions()
                .pollDelay(Duration.ZERO)
                .alias(group.name + "/" + id)
                .ignoreException(IOException.class)
                .until(rejection, String::isEmpty);
    }
}
