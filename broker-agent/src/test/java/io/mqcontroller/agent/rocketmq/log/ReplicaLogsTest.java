package io.mqcontroller.agent.rocketmq.log;

import static org.junit.jupiter.api.Assertions.assertNotSame;
import static org.junit.jupiter.api.Assertions.assertSame;

import io.mqcontroller.agent.rocketmq.peers.GroupIdentity;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("stores")
class ReplicaLogsTest {
    private final ReplicaLogs logs = new ReplicaLogs();

    @Test
    void onlyUnusedAddressesAreForgotten() {
        ReplicaLog used = logOf("used");
        ReplicaLog unused = logOf("unused");
        for (int i = 0; i < ReplicaLogs.MAX_ADDRESSES; i++) {
            logOf("pod" + i);
            assertSame(used, logOf("used"));
        }

        assertNotSame(unused, logOf("unused"));
    }

    private ReplicaLog logOf(String address) {
        return logs.of(address, same -> new ReplicaLog(null, new GroupIdentity("c", "a"), address, 1));
    }
}
