package io.mqcontroller.server.tls;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mqcontroller.controller.config.ConfigLoader;
import io.netty.channel.embedded.EmbeddedChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that a controller reports its own slow first handshake, so that a new leader waits for the brokers behind it. */
@NullMarked
class FirstHandshakeTest {
    @Test
    void aBrokerThatWaitsForTheCertificateIsReportedThroughout(@TempDir Path directory) throws Exception {
        Path conf = Files.writeString(
                directory.resolve("n0.conf"),
                "controllerDLegerGroup=c\ncontrollerDLegerPeers=n0-127.0.0.1:9877\ncontrollerDLegerSelfId=n0\n"
                        + "controllerStorePath=" + directory + "\n");
        Executor stalled = task -> {};
        ControllerTls tls = new ControllerTls(
                ConfigLoader.load(Optional.of(conf), Map.of(), "/nowhere").tls(), directory, "n0", _ -> false, stalled);
        AtomicBoolean brokersWait = new AtomicBoolean();
        tls.whenCrowded(() -> brokersWait.set(true));
        EmbeddedChannel channel = new EmbeddedChannel();
        channel.freezeTime();
        tls.handlerFor(channel);

        pass(channel, 699);
        assertFalse(brokersWait.get());
        pass(channel, 1);
        assertTrue(brokersWait.getAndSet(false));

        for (int second = 1; second <= 10; second++) {
            pass(channel, 1_000);
            assertTrue(brokersWait.getAndSet(false), "no report in second " + second);
        }

        // EmbeddedChannel.close would cancel the timer itself.
        channel.pipeline().close();
        pass(channel, 1_000);
        assertFalse(brokersWait.get());
        assertEquals(-1, channel.runScheduledPendingTasks(), "the timer outlives the connection");
    }

    private static void pass(EmbeddedChannel channel, long ms) {
        channel.advanceTimeBy(ms, TimeUnit.MILLISECONDS);
        channel.runScheduledPendingTasks();
    }
}
