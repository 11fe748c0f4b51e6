package io.mqcontroller.agent.rocketmq.fencing;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.mqcontroller.agent.rocketmq.replication.ConfirmedHaService;
import io.mqcontroller.agent.rocketmq.replication.StoreHealth;
import io.mqcontroller.agent.rocketmq.replication.StoreReplica;
import io.mqcontroller.agent.rocketmq.replication.StoreScenario;
import io.mqcontroller.agent.spi.WritePermit;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BooleanSupplier;
import org.apache.rocketmq.store.DefaultMessageStore;
import org.apache.rocketmq.store.PutMessageStatus;
import org.apache.rocketmq.store.timer.TimerCheckpoint;
import org.apache.rocketmq.store.timer.TimerMessageStore;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("stores")
class PermitHookTest extends StoreScenario {
    private final WritePermit permit = new WritePermit();
    private final WritesInProgress writes = new WritesInProgress(permit);

    @Test
    void theTimerAloneWaitsForThePermit() throws Exception {
        StoreReplica master = fencedMaster(() -> {
            permit.grantWithoutEnd(1);
            return true;
        });

        assertEquals(PutMessageStatus.SERVICE_NOT_AVAILABLE, master.write("refused"));
        assertEquals(TimerMessageStore.PUT_OK, deliver(master.store()));
    }

    @Test
    void itFailsWhenTheRoleIsGone() throws Exception {
        StoreReplica master = fencedMaster(() -> false);

        assertThrows(OwnWrites.RoleLostError.class, () -> deliver(master.store()));
        assertEquals(0, master.ranges().end());
    }

    @Test
    void belowTheMinimumAServiceWritesButAClientGetsNoAcknowledgement() throws Exception {
        StoreReplica master = fencedMaster(() -> true);
        master.store().getMessageStoreConfig().setMinInSyncReplicas(2);
        master.store().getMessageStoreConfig().setAllAckInSyncStateSet(true);
        master.store().getMessageStoreConfig().setSlaveTimeout(1);
        master.store().getPutMessageHookList().add(new MinimumHook(writes, ((ConfirmedHaService)
                master.store().getHaService())::commitRule));
        permit.grantWithoutEnd(1);

        assertEquals(TimerMessageStore.PUT_OK, deliver(master.store()));
        writes.begin();
        assertEquals(PutMessageStatus.FLUSH_SLAVE_TIMEOUT, master.write("admitted just before the last slave left"));
    }

    /** @param servicesRun asked while a write waits */
    private StoreReplica fencedMaster(BooleanSupplier servicesRun) throws Exception {
        StoreReplica master = new StoreReplica(folder, 1, replicas).open();
        master.lead(1, Set.of(1L));
        PermitHook permitted = new PermitHook(writes, StoreHealth.of(master.store()));
        master.store()
                .getPutMessageHookList()
                .addAll(
                        0,
                        List.of(new OwnWrites(master.store(), writes, permitted::mayAppend, servicesRun), permitted));
        return master;
    }

    private static int deliver(DefaultMessageStore store) throws Exception {
        return new TimerMessageStore(store, store.getMessageStoreConfig(), new TimerCheckpoint(), null, null)
                .doPut(StoreReplica.message("due", Map.of()), false);
    }
}
