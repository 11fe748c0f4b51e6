package io.mqcontroller.agent.services;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mqcontroller.agent.metadata.tables.UnstartedBroker;
import io.mqcontroller.agent.replication.StoreReplica;
import io.mqcontroller.agent.replication.StoreScenario;
import java.lang.reflect.Field;
import java.util.Map;
import java.util.Set;
import org.apache.rocketmq.broker.BrokerController;
import org.apache.rocketmq.common.message.MessageExtBrokerInner;
import org.apache.rocketmq.store.DefaultMessageStore;
import org.apache.rocketmq.store.config.FlushDiskType;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;

/** Gives a test a real store that is master, and an unstarted broker around it. */
@NullMarked
public abstract class BrokerScenario extends StoreScenario {
    protected StoreReplica replica;
    protected DefaultMessageStore store;
    protected BrokerController broker;

    private final FlushDiskType flush;
    private final String[] brokerKeys;

    protected BrokerScenario(String... brokerKeys) {
        this(FlushDiskType.ASYNC_FLUSH, brokerKeys);
    }

    protected BrokerScenario(FlushDiskType flush, String... brokerKeys) {
        this.flush = flush;
        this.brokerKeys = brokerKeys;
    }

    @BeforeEach
    protected void openBroker() throws Exception {
        replica = new StoreReplica(folder, 1, replicas).with(config -> config.setFlushDiskType(flush));
        replica.restart(false);
        replica.lead(1, Set.of(1L));
        store = replica.store();
        broker = UnstartedBroker.in(folder, brokerKeys);
        broker.setMessageStore(store);
    }

    @AfterEach
    protected void stopBroker() {
        UnstartedBroker.stop(broker);
    }

    protected void append(String topic, Map<String, String> properties) {
        MessageExtBrokerInner message = StoreReplica.message("m", properties);
        message.setTopic(topic);
        assertTrue(store.putMessage(message).isOk());
    }

    /** From 5.4 on, RocketMQ's services count what they read in an object that only an initialized broker has. */
    protected void addMetrics() throws ReflectiveOperationException {
        Field metrics = BrokerController.class.getDeclaredField("brokerMetricsManager");
        metrics.setAccessible(true);
        metrics.set(
                broker, metrics.getType().getConstructor(BrokerController.class).newInstance(broker));
    }

    protected void awaitDispatch() {
        StoreReplica.within("the log is dispatched").until(() -> store.getReputFromOffset() == store.getMaxPhyOffset());
    }
}
