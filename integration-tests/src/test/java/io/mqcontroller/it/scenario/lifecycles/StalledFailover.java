package io.mqcontroller.it.scenario.lifecycles;

import io.mqcontroller.it.broker.Broker;
import io.mqcontroller.it.cluster.TestCluster;
import java.io.IOException;
import java.util.List;
import java.util.Map;

/** Makes an asynchronous group lose acknowledged messages: its slaves stall, and its master is killed. */
final class StalledFailover {
    /** More than the sockets of a replication connection hold. */
    static final int BEYOND_SOCKET_BYTES = 2 << 20;

    /** On a slow machine too, the slaves stay in the SyncStateSet, and the master keeps its role until it is killed. */
    private static final Map<String, String> BROKER_KEYS = Map.of(
            "haMaxTimeSlaveNotCatchup", "600000",
            "haHousekeepingInterval", "600000",
            "controllerHeartBeatTimeoutMills", "600000",
            "masterLeaseMillis", "20000",
            "waitTimeMillsInSendQueue", "10000",
            "osPageCacheBusyTimeOutMills", "10000");

    /** What producers send to the master during the stall. */
    interface Sends {
        void run() throws IOException;
    }

    private StalledFailover() {}

    /** Applies from the broker's next start. Linux would otherwise grow the socket buffers to many megabytes. */
    static void configure(Broker broker) {
        BROKER_KEYS.forEach(broker::configure);
        broker.addJvmOption(
                "-Dcom.rocketmq.remoting.socket.sndbuf.size=131072 -Dcom.rocketmq.remoting.socket.rcvbuf.size=131072");
    }

    /** Returns when one of the slaves is elected. */
    static void run(TestCluster cluster, List<Broker> slaves, Sends sends) throws IOException {
        Broker master = cluster.master();
        long id = master.id().orElseThrow();
        slaves.forEach(slave -> slave.process().freeze());
        try {
            sends.run();
            master.process().kill();
        } finally {
            slaves.forEach(slave -> slave.process().thaw());
        }
        cluster.awaitGroup(
                "a slave is elected",
                OperatedGroup.WITHIN_SECONDS,
                view -> view.master().isPresent() && !view.isMaster(id));
        master.close();
    }
}
