package io.mqcontroller.agent.jobs;

import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/** Lists the work that has threads of its own, outside the {@link Lane}s, because it must never wait for a thread or needs interrupts. */
public enum OwnThread {
    /** Runs the core, which renews the lease. */
    CORE("mqagent"),
    CONTROLLER_READER("mqagent-controller-in"),
    CONTROLLER_WRITER("mqagent-controller-out"),
    /** Shows the companion that the process runs. */
    PULSE("mqagent-pulse"),
    ROLE_SWITCH("mqagent-switch"),
    SEND("mqagent-send"),
    SEND_DEADLINES("mqagent-deadlines"),
    /** One for each connection to the replication port, from its handshake to its end. A flood of them must not occupy a lane. */
    REPLICATION_PORT("mqagent-port"),
    /** Replicates the master's log. */
    REPLICATION("mqagent-replicate"),
    /** Runs one of RocketMQ's services in place of that service's own thread, and takes its name. */
    SERVICE("mqagent-service"),
    SHUTDOWN("mqbroker-stop");

    private final String threadName;

    OwnThread(String threadName) {
        this.threadName = threadName;
    }

    /** Returns a thread that has not been started, and keeps no process from exiting. */
    public Thread newThread(Runnable body) {
        return daemon(threadName, body);
    }

    public ExecutorService newPool(int threads) {
        return Executors.newFixedThreadPool(threads, this::newThread);
    }

    static Thread daemon(String name, Runnable body) {
        Thread thread = new Thread(body, name);
        thread.setDaemon(true);
        return thread;
    }
}
