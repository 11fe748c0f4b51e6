package io.mqcontroller.agent.replication;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.lang.reflect.Field;
import java.util.Map;
import java.util.Set;
import org.apache.rocketmq.store.ha.WaitNotifyObject;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@NullMarked
@Tag("stores")
class SenderWakeUpsTest {
    @Test
    void aNewSenderRemovesThoseThatHaveEnded() throws Exception {
        SenderWakeUps wakeUps = new SenderWakeUps(() -> false);
        wakeUps.allWaitForRunning(1);
        long lastId = 0;
        for (int i = 0; i < 5; i++) {
            Thread sender = new Thread(() -> wakeUps.allWaitForRunning(1));
            sender.start();
            sender.join();
            lastId = sender.threadId();
        }

        Field table = WaitNotifyObject.class.getDeclaredField("waitingThreadTable");
        table.setAccessible(true);
        assertEquals(Set.of(Thread.currentThread().threadId(), lastId), ((Map<?, ?>) table.get(wakeUps)).keySet());
    }
}
