package io.mqcontroller.agent.clients.fencing;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.mqcontroller.agent.clients.decide.RequestKind;
import io.mqcontroller.agent.replication.StoreHealth;
import io.mqcontroller.agent.replication.StoreReplica;
import io.mqcontroller.agent.runtime.WritePermit;
import io.mqcontroller.agent.services.BrokerScenario;
import java.util.List;
import java.util.Map;
import org.apache.rocketmq.common.MixAll;
import org.apache.rocketmq.common.message.MessageExtBrokerInner;
import org.apache.rocketmq.store.PutMessageStatus;
import org.apache.rocketmq.store.hook.PutMessageHook;
import org.apache.rocketmq.store.timer.TimerCheckpoint;
import org.apache.rocketmq.store.timer.TimerMessageStore;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Writes through RocketMQ's own hooks, as a send and as each kind of copy. */
@NullMarked
@Tag("stores")
class AcceptanceLimitsTest extends BrokerScenario {
    private final WritePermit permit = new WritePermit();
    private final WritesInProgress writes = new WritesInProgress(permit);

    @BeforeEach
    void addHooks() {
        permit.grantWithoutEnd(1);
        broker.getMessageStoreConfig()
                .setBrokerRole(store.getMessageStoreConfig().getBrokerRole());
        broker.registerMessageStoreHook();
        AcceptanceLimits limits = new AcceptanceLimits(store, writes);
        List<PutMessageHook> hooks = store.getPutMessageHookList();
        hooks.replaceAll(limits::around);
        hooks.addAll(0, List.of(limits, new PermitHook(writes, StoreHealth.of(store))));
    }

    @Test
    void aLoweredSizeLimitRejectsOnlySends() {
        store.getMessageStoreConfig().setMaxMessageSize(100);

        assertOnlyCopiesPass("x".repeat(2_000), PutMessageStatus.MESSAGE_ILLEGAL);
        assertEquals(
                "100", MixAll.object2Properties(store.getMessageStoreConfig()).getProperty("maxMessageSize"));
    }

    @Test
    void aDiskThatIsTooFullForSendsTakesCopies() {
        store.getRunningFlags().getAndMakeDiskFull();

        assertOnlyCopiesPass("m", PutMessageStatus.SERVICE_NOT_AVAILABLE);
    }

    @Test
    void aFullStoreWithAnotherFaultTakesNothing() {
        store.getRunningFlags().getAndMakeDiskFull();
        store.getRunningFlags().makeLogicsQueueError();

        assertEquals(PutMessageStatus.SERVICE_NOT_AVAILABLE, put("m"));
    }

    @Test
    void theTimersPropertiesDoNotPushADeliveryOverTheFormatsLimit() throws Exception {
        MessageExtBrokerInner timed =
                StoreReplica.message("m", Map.of("REAL_TOPIC", "t", "REAL_QID", "0", "own", "x".repeat(32_725)));
        TimerMessageStore timer =
                new TimerMessageStore(store, store.getMessageStoreConfig(), new TimerCheckpoint(), null, null);

        assertEquals(
                TimerMessageStore.PUT_OK, timer.doPut(timer.convert(timed, System.currentTimeMillis(), false), false));
        assertFalse(store.lookMessageByOffset(0).getProperty("own").isEmpty());
    }

    private void assertOnlyCopiesPass(String body, PutMessageStatus ofSends) {
        assertEquals(PutMessageStatus.PUT_OK, put(body));
        assertEquals(PutMessageStatus.PUT_OK, putFor(RequestKind.TRANSACTION_END, body));
        assertEquals(PutMessageStatus.PUT_OK, putFor(RequestKind.SEND_BACK, body));
        assertEquals(ofSends, putFor(RequestKind.SEND, body));
    }

    private PutMessageStatus putFor(RequestKind kind, String body) {
        return writes.run(kind.storesCopy(), _ -> put(body));
    }

    private PutMessageStatus put(String body) {
        return store.putMessage(StoreReplica.message(body, Map.of())).getPutMessageStatus();
    }
}
