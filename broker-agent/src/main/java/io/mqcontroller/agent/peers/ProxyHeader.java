package io.mqcontroller.agent.peers;

import io.mqcontroller.shared.net.Addresses;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ProtocolException;
import java.net.UnknownHostException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Encodes the PROXY protocol header that begins each forwarded connection, so that the master applies its address rules to the client.
 *
 * @param source the address that the client would have at the master: the one in its own PROXY header, or else {@code peer}
 * @param peer the other end of the client's socket, which RocketMQ stores as a message's {@code bornHost}. It is empty behind
 *     another forwarder: that one's address would lend its trust to the client, and any client can forge its report.
 */
public record ProxyHeader(InetSocketAddress source, Optional<InetSocketAddress> peer) {
    /** The type of the TLV that holds {@code peer} as text and marks a connection as forwarded. It is in the range for applications. */
    public static final int PEER_TLV = 0xE7;

    private static final String NO_PEER = "unknown";
    private static final int TLV_FIXED_BYTES = 1 + Short.BYTES;
    private static final byte[] V1 = "PROXY".getBytes(StandardCharsets.US_ASCII);
    private static final byte[] V2 = "\r\n\r\n\0\r\nQUIT\n".getBytes(StandardCharsets.US_ASCII);
    private static final int V1_MAX_BYTES = 107;
    private static final int V2_FIXED_BYTES = 16;
    private static final int V2_LOCAL = 0x20;
    private static final int V2_PROXY = 0x21;
    private static final int IPV4 = 1;
    private static final int IPV6 = 2;
    private static final int TCP = 1;
    private static final String OCTET = "(25[0-5]|2[0-4]\\d|1?\\d?\\d)";
    private static final Pattern IP_LITERAL =
            Pattern.compile(OCTET + "(\\." + OCTET + "){3}|\\p{XDigit}*:[\\p{XDigit}:.]*");

    public ProxyHeader(InetSocketAddress source, InetSocketAddress peer) {
        this(source, Optional.of(peer));
    }

    /** The header in version 2. Brokers do not check the destination, so it is the wildcard address. */
    public byte[] encode() {
        byte[] address = source.getAddress().getAddress();
        byte[] tlv = peer.map(socket -> socket.getAddress().getHostAddress() + ":" + socket.getPort())
                .orElse(NO_PEER)
                .getBytes(StandardCharsets.US_ASCII);
        int length = 2 * (address.length + Short.BYTES) + TLV_FIXED_BYTES + tlv.length;
        return ByteBuffer.allocate(V2_FIXED_BYTES + length)
                .put(V2)
                .put((byte) V2_PROXY)
                .put((byte) ((address.length == 4 ? IPV4 : IPV6) << 4 | TCP))
                .putShort((short) length)
                .put(address)
                .put(new byte[address.length])
                .putShort((short) source.getPort())
                .putShort((short) 0)
                .put((byte) PEER_TLV)
                .putShort((short) tlv.length)
                .put(tlv)
                .array();
    }

    /**
     * Finds the header for a new client, and consumes the client's own header if it sent one.
     *
     * @param received all that the client has sent
     * @return empty if more bytes are needed; nothing is consumed then
     * @throws ProtocolException if the client's header is malformed
     */
    public static Optional<ProxyHeader> forClient(InetSocketAddress peer, ByteBuffer received)
            throws ProtocolException {
        if (mayBeginWith(received, V2)) {
            return readV2(peer, received);
        }
        return mayBeginWith(received, V1) ? readV1(peer, received) : Optional.of(new ProxyHeader(peer, peer));
    }

    /** Parses {@code ip:port} without the name service; empty for any other text. */
    public static Optional<InetSocketAddress> parseAddress(String text) {
        String ip = Addresses.isValid(text) ? Addresses.host(text).replaceFirst("%.*", "") : "";
        if (!IP_LITERAL.matcher(ip).matches()) {
            return Optional.empty();
        }
        try {
            return Optional.of(new InetSocketAddress(InetAddress.getByName(ip), Addresses.port(text)));
        } catch (UnknownHostException malformed) {
            return Optional.empty();
        }
    }

    private static boolean mayBeginWith(ByteBuffer received, byte[] prefix) {
        int length = Math.min(received.remaining(), prefix.length);
        return received.slice(received.position(), length).equals(ByteBuffer.wrap(prefix, 0, length));
    }

    private static Optional<ProxyHeader> readV1(InetSocketAddress peer, ByteBuffer received) throws ProtocolException {
        int length = Math.min(received.remaining(), V1_MAX_BYTES);
        String text = StandardCharsets.ISO_8859_1
                .decode(received.slice(received.position(), length))
                .toString();
        int end = text.indexOf("\r\n");
        if (end < 0 && length < V1_MAX_BYTES) {
            return Optional.empty();
        }
        String[] words = text.substring(0, Math.max(0, end)).split(" ", -1);
        Optional<InetSocketAddress> source = Optional.empty();
        if (words.length > 1 && words[1].equals("UNKNOWN")) {
            source = Optional.of(peer);
        } else if (words.length == 6) {
            source = parseAddress(words[2] + ":" + words[4]);
        }
        ProxyHeader header = claiming(source.orElseThrow(() -> new ProtocolException("malformed PROXY header")), peer);
        received.position(received.position() + end + 2);
        return Optional.of(header);
    }

    private static Optional<ProxyHeader> readV2(InetSocketAddress peer, ByteBuffer received) throws ProtocolException {
        ByteBuffer header = received.slice();
        if (header.remaining() < V2_FIXED_BYTES) {
            return Optional.empty();
        }
        int command = Byte.toUnsignedInt(header.position(V2.length).get());
        int family = Byte.toUnsignedInt(header.get()) >> 4;
        int length = Short.toUnsignedInt(header.getShort());
        boolean hasSource = command == V2_PROXY && (family == IPV4 || family == IPV6);
        byte[] address = new byte[family == IPV4 ? 4 : 16];
        if (hasSource ? length < 2 * (address.length + Short.BYTES) : command != V2_LOCAL && command != V2_PROXY) {
            throw new ProtocolException("malformed PROXY header");
        }
        if (header.remaining() < length) {
            return Optional.empty();
        }
        received.position(received.position() + V2_FIXED_BYTES + length);
        if (!hasSource) {
            return Optional.of(new ProxyHeader(peer, peer));
        }
        int port = Short.toUnsignedInt(header.get(address).getShort(V2_FIXED_BYTES + 2 * address.length));
        int addressBytes = 2 * (address.length + Short.BYTES);
        boolean forwarded = hasPeerTlv(header.slice(V2_FIXED_BYTES + addressBytes, length - addressBytes));
        try {
            ProxyHeader claimed = claiming(new InetSocketAddress(InetAddress.getByAddress(address), port), peer);
            return Optional.of(forwarded ? new ProxyHeader(claimed.source(), Optional.empty()) : claimed);
        } catch (UnknownHostException impossible) {
            throw new AssertionError(impossible);
        }
    }

    private static boolean hasPeerTlv(ByteBuffer tlvs) {
        int at = 0;
        while (at + TLV_FIXED_BYTES <= tlvs.limit()) {
            if (Byte.toUnsignedInt(tlvs.get(at)) == PEER_TLV) {
                return true;
            }
            at += TLV_FIXED_BYTES + Short.toUnsignedInt(tlvs.getShort(at + 1));
        }
        return false;
    }

    /** A broker ignores a source without a port, and would then see the forwarding machine. */
    private static ProxyHeader claiming(InetSocketAddress source, InetSocketAddress peer) {
        return new ProxyHeader(source.getPort() == 0 ? peer : source, peer);
    }
}
