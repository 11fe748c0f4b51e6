package io.mqcontroller.agent.companion;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.mqcontroller.agent.runtime.ControllerAccess.User;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class LastWillTest {
    private static LastWill under(int masterEpoch) {
        return new LastWill(
                "c",
                "broker-a",
                2,
                masterEpoch,
                List.of("10.0.0.1:9877", "10.0.0.2:9877"),
                new LastWill.Login(true, Map.of("tls.client.trustCertPath", "/ca"), Optional.of(new User("b", "s"))),
                List.of("10.0.0.9:9876"),
                new LastWill.Port("0.0.0.0", 10_911, "10.0.0.9:10911", 35_000),
                List.of("/usr/bin/tell", "me"),
                true,
                List.of("/usr/bin/leave"));
    }

    private static Optional<LastWill> awaitLast(byte[] pipe) throws IOException {
        return LastWill.awaitLast(new DataInputStream(new ByteArrayInputStream(pipe)), each -> {});
    }

    /** The broker may be killed while it writes. */
    @Test
    void theLastOneThatCameWholeCounts() throws IOException {
        ByteArrayOutputStream pipe = new ByteArrayOutputStream();
        under(3).write(new DataOutputStream(pipe));
        under(4).write(new DataOutputStream(pipe));
        int whole = pipe.size();
        under(5).write(new DataOutputStream(pipe));
        for (int length = whole; length < pipe.size(); length++) {
            assertEquals(Optional.of(under(4)), awaitLast(Arrays.copyOf(pipe.toByteArray(), length)));
        }
        assertEquals(Optional.of(under(5)), awaitLast(pipe.toByteArray()));
        assertEquals(Optional.empty(), awaitLast(new byte[0]));
    }
}
