package io.mqcontroller.agent.log;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.mqcontroller.agent.core.EpochHistory.Start;
import io.mqcontroller.agent.peers.FakePeers;
import io.mqcontroller.agent.peers.GroupIdentity;
import io.mqcontroller.agent.peers.Peers;
import io.mqcontroller.agent.replication.StoreReplica;
import io.mqcontroller.agent.replication.StoreScenario;
import io.mqcontroller.agent.runtime.AgentRequest;
import io.mqcontroller.shared.broker.ReplicationTlsMode;
import java.util.List;
import java.util.Map;
import org.apache.rocketmq.remoting.protocol.EpochEntry;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("stores")
@NullMarked
class LogSealTest extends StoreScenario {

    private static final List<Start> EPOCHS = List.of(new Start(1, 0));

    private int requests;

    @Test
    void oneRequestAlignsABeginningOfTheMastersLogButNoForeignLog() throws Exception {
        StoreReplica master = new StoreReplica(folder.resolve("1"), 1, replicas).open();
        StoreReplica slave = new StoreReplica(folder.resolve("2"), 2, replicas).open();
        // A message without properties ends in zeros, and is compared as if it were torn.
        master.store().putMessage(StoreReplica.message("common", Map.of("k", "v")));
        slave.copy(master, master.ranges().end(), master.ranges().end());
        master.write("ours", 2);
        ReplicaLog log = served(master.ranges());
        LogAlignment alignment = new LogAlignment(slave.ranges(), EPOCHS, log);

        assertFalse(alignment.plan().orElseThrow().cuts());
        assertEquals(1, requests);

        slave.store().putMessage(StoreReplica.message("foreign", Map.of("k", "v")));
        assertThrows(LogAlignment.ImpossibleException.class, alignment::plan);
        for (long offset : new long[] {-1, 0, Long.MAX_VALUE}) {
            assertFalse(log.outline(new LogSeal(offset, "")).orElseThrow().hasSeal());
        }
    }

    private ReplicaLog served(LogRanges log) {
        LogStateProcessor state =
                new LogStateProcessor(() -> true, log, () -> List.of(new EpochEntry(1, 0)), ReplicationTlsMode.OFF);
        Peers peers = FakePeers.of(request -> {
            requests++;
            return request.getCode() == AgentRequest.LOG_STATE.code()
                    ? state.processRequest(null, request)
                    : new LogRangeProcessor(log).processRequest(null, request);
        });
        return new ReplicaLog(peers, new GroupIdentity("c", "a"), "127.0.0.1:10911", 1_000);
    }
}
