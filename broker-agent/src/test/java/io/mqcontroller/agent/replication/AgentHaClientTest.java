package io.mqcontroller.agent.replication;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mqcontroller.agent.peers.authentication.ReplicaAuthenticator;
import java.io.IOException;
import java.lang.reflect.Field;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.apache.rocketmq.store.DefaultMessageStore;
import org.apache.rocketmq.store.config.MessageStoreConfig;
import org.apache.rocketmq.store.ha.FlowMonitor;
import org.apache.rocketmq.store.ha.HAConnectionState;
import org.apache.rocketmq.store.ha.autoswitch.AutoSwitchHAClient;
import org.apache.rocketmq.store.ha.autoswitch.AutoSwitchHAService;
import org.junit.jupiter.api.Test;

class AgentHaClientTest {
    /** With RocketMQ's own client the thread ends with the first error. */
    @Test
    void copyingGoesOnWhenThereWasNoRoomForAPage() throws Exception {
        CountDownLatch attempts = new CountDownLatch(3);
        Client client = new Client(StoreWithoutFiles.make(new MessageStoreConfig()), attempts);
        client.start();
        try {
            assertTrue(attempts.await(20, TimeUnit.SECONDS));
        } finally {
            client.shutdown();
        }
    }

    /** RocketMQ's services cannot be stopped while they start, and the client's thread starts one. */
    @Test
    void stopsWhileItsFlowMonitorIsStarting() throws Exception {
        Client client = new Client(StoreWithoutFiles.make(new MessageStoreConfig()), new CountDownLatch(0));
        CountDownLatch starting = new CountDownLatch(2);
        FlowMonitor monitor = new FlowMonitor(new MessageStoreConfig()) {
            // A start calls this for its log, and again when the service counts as started but has no thread.
            @Override
            public String getServiceName() {
                if (starting.getCount() > 0) {
                    starting.countDown();
                    if (starting.getCount() == 0) {
                        StoreReplica.within("the client is told to stop").until(client::isStopped);
                    }
                }
                return "FlowMonitor";
            }
        };
        Field field = AutoSwitchHAClient.class.getDeclaredField("flowMonitor");
        field.setAccessible(true);
        field.set(client, monitor);
        client.start();
        assertTrue(starting.await(20, TimeUnit.SECONDS));

        client.shutdown();

        assertTrue(monitor.isStopped());
        assertEquals(HAConnectionState.SHUTDOWN, client.getCurrentState());
    }

    /** A client without room for its log, and without pauses. */
    private static final class Client extends AgentHaClient {
        private final CountDownLatch attempts;

        Client(DefaultMessageStore store, CountDownLatch attempts) throws IOException {
            super(
                    new Service(store),
                    store,
                    null,
                    2L,
                    null,
                    () -> true,
                    null,
                    ReplicaAuthenticator.open().asSlave(),
                    ReplicaAuthenticator::open);
            this.attempts = attempts;
        }

        @Override
        public String getServiceName() {
            return "AgentHaClient";
        }

        @Override
        public boolean connectMaster() {
            attempts.countDown();
            throw new InternalError("a fault occurred in an unsafe memory access operation");
        }

        @Override
        protected void waitForRunning(long ms) {
            super.waitForRunning(1);
        }
    }

    private static final class Service extends AutoSwitchHAService {
        Service(DefaultMessageStore store) {
            defaultMessageStore = store;
        }
    }
}
