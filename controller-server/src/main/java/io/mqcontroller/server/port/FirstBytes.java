package io.mqcontroller.server.port;

import io.mqcontroller.proto.frame.FrameFormat;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import java.nio.charset.StandardCharsets;
import java.util.List;

/** Detects the protocol of a connection by its first bytes. Pure. */
final class FirstBytes {
    /** The protocols that are told apart. */
    enum Kind {
        NOT_YET_KNOWN,
        PEER,
        /** A peer with another version of the protocol. */
        OTHER_PEER_VERSION,
        AGENT,
        /** An agent with another version of the frames. */
        OTHER_AGENT_VERSION,
        REMOTING,
        PROXY,
        TLS,
        HTTP,
        UNKNOWN
    }

    private static final int PREFIX_BYTES = 4;
    private static final int TLS_HANDSHAKE = 0x16;

    /** Signature of version 2 of the PROXY protocol. */
    private static final byte[] PROXY_SIGNATURE = ByteBufUtil.decodeHexDump("0d0a0d0a000d0a515549540a");

    private static final byte[] PEER_NAME = {'M', 'Q', 'C'};
    private static final byte[] AGENT_NAME = {'M', 'Q', 'A'};

    /** First bytes of every HTTP method, and of the first line of HTTP/2. */
    private static final List<byte[]> HTTP_PREFIXES = List.of(
            ascii("GET "),
            ascii("HEAD"),
            ascii("POST"),
            ascii("PUT "),
            ascii("DELE"),
            ascii("OPTI"),
            ascii("PATC"),
            ascii("TRAC"),
            ascii("CONN"),
            ascii("PRI "));

    private FirstBytes() {}

    static Kind kindOf(ByteBuf bytes) {
        if (!bytes.isReadable()) {
            return Kind.NOT_YET_KNOWN;
        }
        int first = bytes.getUnsignedByte(bytes.readerIndex());
        if (first == 0) {
            // The highest byte of the length of a RocketMQ frame, which is always below 16 MiB.
            return Kind.REMOTING;
        }
        if (first == TLS_HANDSHAKE) {
            return Kind.TLS;
        }
        if (first == PROXY_SIGNATURE[0]) {
            return whetherProxySignature(bytes);
        }
        return bytes.readableBytes() < PREFIX_BYTES ? Kind.NOT_YET_KNOWN : kindOfPrefix(bytes);
    }

    private static Kind whetherProxySignature(ByteBuf bytes) {
        int seen = Math.min(bytes.readableBytes(), PROXY_SIGNATURE.length);
        if (!startsWith(bytes, PROXY_SIGNATURE, seen)) {
            return Kind.UNKNOWN;
        }
        return seen < PROXY_SIGNATURE.length ? Kind.NOT_YET_KNOWN : Kind.PROXY;
    }

    private static Kind kindOfPrefix(ByteBuf bytes) {
        if (startsWith(bytes, PEER_NAME, PEER_NAME.length)) {
            return bytes.getInt(bytes.readerIndex()) == FrameFormat.PEER_PREFACE ? Kind.PEER : Kind.OTHER_PEER_VERSION;
        }
        if (startsWith(bytes, AGENT_NAME, AGENT_NAME.length)) {
            return bytes.getInt(bytes.readerIndex()) == FrameFormat.CLIENT_PREFACE
                    ? Kind.AGENT
                    : Kind.OTHER_AGENT_VERSION;
        }
        if (startsWith(bytes, ascii("PROX"), PREFIX_BYTES)) {
            return Kind.PROXY;
        }
        for (byte[] prefix : HTTP_PREFIXES) {
            if (startsWith(bytes, prefix, PREFIX_BYTES)) {
                return Kind.HTTP;
            }
        }
        return Kind.UNKNOWN;
    }

    private static boolean startsWith(ByteBuf bytes, byte[] expected, int length) {
        for (int i = 0; i < length; i++) {
            if (bytes.getByte(bytes.readerIndex() + i) != expected[i]) {
                return false;
            }
        }
        return true;
    }

    private static byte[] ascii(String text) {
        return text.getBytes(StandardCharsets.US_ASCII);
    }
}
