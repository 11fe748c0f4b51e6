package io.mqcontroller.shared.net;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class NameServerListTest {
    @ParameterizedTest
    @ValueSource(
            strings = {
                "10.0.0.1:9876",
                "10.0.0.1:9876;10.0.0.2:9876;",
                "rmq_namesrv-0.rocketmq.svc.cluster.local.:9876; localhost:9876",
                "[fd00::1]:9876;fd00::2:9876;[fe80::1%eth9]:9876",
                "3f2a9c:9876"
            })
    void acceptsWhatABrokerCanDial(String text) {
        assertEquals(Optional.empty(), NameServerList.error(text));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                ";",
                "10.0.0.1",
                "10.0.0.1:9876;10.0.0.2",
                "10.0.0.1:9876,10.0.0.2:9876",
                "10.0.0.1:9876 10.0.0.2:9876",
                "10.0.0.1:9876；10.0.0.2:9876",
                "10.0.0.1:9876，10.0.0.2:9876",
                "10.0.0.1:9876:10.0.0.2:9876",
                "10.0.0.1：9876",
                "10.0.0.300:9876",
                "10.0.0.1:98760",
                "http://10.0.0.1:9876",
                "{namesrv}:9876"
            })
    void rejectsAnythingElse(String text) {
        assertTrue(NameServerList.error(text).orElseThrow().startsWith("must be the host:port of each name server"));
    }

    @Test
    void namesTheWrongEntry() {
        assertTrue(NameServerList.error("a:1;b;c:3").orElseThrow().endsWith("has the entry \"b\""));
    }

    @Test
    void dropsWhitespaceAndEmptyEntries() {
        assertEquals(List.of("a:1", "b:2"), NameServerList.parse("a:1 ;; b:2;a:1;"));
    }
}
