package io.mqcontroller.raft.transport;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;

class RefusalLogTest {

    @Test
    void whatOthersSayStaysInItsLine() {
        assertEquals("a  event=x   b", RefusalLog.said("a\r\nevent=x \"\tb"));
        assertEquals("z".repeat(400) + "...", RefusalLog.said("z".repeat(1_000)));
    }
}
