package io.mqcontroller.raft.transport;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.net.NoRouteToHostException;
import java.nio.channels.ClosedChannelException;
import org.junit.jupiter.api.Test;

class ConnectionFailureTest {
    @Test
    void anExceptionWithoutWordsGetsSome() {
        assertEquals(
                "No route to host", ConnectionFailure.inWords(new NoRouteToHostException("null: /192.0.2.2:9878")));
        assertEquals("the connection was closed", ConnectionFailure.inWords(new ClosedChannelException()));
        assertEquals("java.io.IOException", ConnectionFailure.inWords(new IOException()));
    }

    @Test
    void theWordsOfOthersAreKept() {
        assertEquals("Connection reset", ConnectionFailure.inWords(new IOException("Connection reset")));
    }
}
