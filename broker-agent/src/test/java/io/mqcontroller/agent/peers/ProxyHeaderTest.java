package io.mqcontroller.agent.peers;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.net.InetSocketAddress;
import java.net.ProtocolException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ProxyHeaderTest {
    private static final String V2 = "0d0a0d0a000d0a515549540a";
    private static final InetSocketAddress PEER = address("10.9.9.9:99");

    private static InetSocketAddress address(String text) {
        return ProxyHeader.parseAddress(text).orElseThrow();
    }

    private static byte[] bytes(String header) {
        return header.startsWith("PROXY")
                ? (header + "\r\n").getBytes(StandardCharsets.US_ASCII)
                : HexFormat.of().parseHex(V2 + header.replace(" ", ""));
    }

    @ParameterizedTest
    @CsvSource({
        "PROXY TCP4 10.1.2.3 10.0.0.1 4711 10911, 10.1.2.3:4711",
        "PROXY TCP6 2001:db8::1 ::1 4711 10911, [2001:db8::1]:4711",
        "PROXY UNKNOWN, 10.9.9.9:99",
        "21 11 000c 0a010203 0a000001 1267 2a9f, 10.1.2.3:4711",
        "21 11 0010 0a010203 0a000001 1267 2a9f e1000141, 10.1.2.3:4711",
        "21 11 0011 0a010203 0a000001 1267 2a9f e1ffffe700, 10.1.2.3:4711",
        "21 11 000c 0a010203 0a000001 0000 2a9f, 10.9.9.9:99",
        "20 11 000c 0a010203 0a000001 1267 2a9f, 10.9.9.9:99",
        "21 00 0000, 10.9.9.9:99"
    })
    void theSourceIsTheOneThatABrokerWouldSee(String header, String source) throws ProtocolException {
        byte[] whole = bytes(header);
        for (int length = 0; length < whole.length; length++) {
            ByteBuffer part = ByteBuffer.wrap(whole, 0, length);
            assertEquals(Optional.empty(), ProxyHeader.forClient(PEER, part));
            assertEquals(0, part.position());
        }
        ByteBuffer received = ByteBuffer.allocate(whole.length + 1).put(whole).rewind();
        assertEquals(Optional.of(new ProxyHeader(address(source), PEER)), ProxyHeader.forClient(PEER, received));
        assertEquals(1, received.remaining());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "PROXY",
                "PROXY TCP4 example.org 10.0.0.1 1 2",
                "PROXY TCP4 1.1.1.1 1.1.1.1 99999 2",
                "31 11 0000",
                "21 11 0004 0a010203"
            })
    void aMalformedHeaderIsRejected(String header) {
        assertThrows(ProtocolException.class, () -> ProxyHeader.forClient(PEER, ByteBuffer.wrap(bytes(header))));
    }

    @Test
    void aTlsHandshakeIsLeftAsItIs() throws ProtocolException {
        ByteBuffer hello = ByteBuffer.wrap(new byte[] {0x16, 3, 1});
        assertEquals(Optional.of(new ProxyHeader(PEER, PEER)), ProxyHeader.forClient(PEER, hello));
        assertEquals(3, hello.remaining());
    }

    @ParameterizedTest
    @ValueSource(strings = {"10.1.2.3:4711", "[fe80::1%7]:65535"})
    void aFurtherForwarderKeepsTheSourceAndNamesNoClient(String source) throws ProtocolException {
        ProxyHeader header = new ProxyHeader(address(source), address("10.7.7.7:77"));
        for (int forwarder = 2; forwarder <= 3; forwarder++) {
            header = ProxyHeader.forClient(PEER, ByteBuffer.wrap(header.encode()))
                    .orElseThrow();

            assertEquals(address(source), header.source());
            String sent = new String(header.encode(), StandardCharsets.ISO_8859_1);
            assertTrue(sent.endsWith((char) ProxyHeader.PEER_TLV + "\0\7unknown"), sent);
        }
    }
}
