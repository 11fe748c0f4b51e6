package io.mqcontroller.agent.addresses;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

/** Runs no program: the virtual IP is the loopback address, which is always on its interface. */
class MasterAddressTest {
    @Test
    void announcementsContinueAfterOneHasFailedAndTheFailureIsLoggedOnce() {
        AtomicInteger announcements = new AtomicInteger();
        List<String> logged = new CopyOnWriteArrayList<>();
        MasterAddress.Commands arpingFails = (name, command, complaints) -> {
            if (!command.get(0).equals("arping")) {
                return true;
            }
            complaints.accept("exit code 1");
            announcements.incrementAndGet();
            return false;
        };
        try (MasterAddress address =
                new MasterAddress("127.0.0.1", "127.0.0.1", () -> true, ip -> {}, logged::add, arpingFails)) {
            address.take(1);
            address.start();

            await("a second announcement").atMost(30, TimeUnit.SECONDS).until(() -> announcements.get() >= 2);
        }
        assertEquals(1, logged.size(), logged.toString());
    }
}
