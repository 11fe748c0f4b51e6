package io.mqcontroller.shared.net;

import java.math.BigInteger;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Matches IP addresses against single addresses and CIDR ranges. Looks nothing up. */
@NullMarked
public record AddressRanges(List<Range> ranges) {
    public static final AddressRanges NONE = new AddressRanges(List.of());

    public AddressRanges {
        ranges = List.copyOf(ranges);
    }

    /** Holds the addresses that share their first bits with one address. */
    public record Range(InetAddress address, int prefixBits) {
        public Range {
            if (prefixBits < 0 || prefixBits > bitsOf(address)) {
                throw new IllegalArgumentException("the prefix length must be from 0 to " + bitsOf(address));
            }
        }

        public static Range of(InetAddress address) {
            return new Range(address, bitsOf(address));
        }

        /** @throws IllegalArgumentException unless the text is an address or a CIDR range */
        public static Range parse(String text) {
            String[] parts = text.split("/", 2);
            // The JDK would read 10.1 as 10.0.0.1, which is not what its writer meant.
            InetAddress address = literal(parts[0])
                    .filter(any -> parts[0].matches(".*:.*|[0-9]+(\\.[0-9]+){3}"))
                    .filter(any -> parts.length == 1 || parts[1].matches("[0-9]{1,3}"))
                    .orElseThrow(() -> new IllegalArgumentException(
                            text + " is neither an address, such as 10.0.0.7, nor a range, such as 10.0.0.0/24"));
            return parts.length == 1 ? of(address) : new Range(address, Integer.parseInt(parts[1]));
        }

        boolean contains(InetAddress other) {
            return bitsOf(other) == bitsOf(address) && prefixOf(other).equals(prefixOf(address));
        }

        private BigInteger prefixOf(InetAddress any) {
            return new BigInteger(1, any.getAddress()).shiftRight(bitsOf(any) - prefixBits);
        }

        private static int bitsOf(InetAddress address) {
            return address.getAddress().length * Byte.SIZE;
        }

        @Override
        public String toString() {
            return spell(address) + "/" + prefixBits;
        }
    }

    /** @throws IllegalArgumentException if a text is neither an address nor a CIDR range */
    public static AddressRanges parse(Collection<String> texts) {
        return new AddressRanges(texts.stream().map(Range::parse).toList());
    }

    /** The address that a text spells, with or without brackets; empty for a name. */
    public static Optional<InetAddress> literal(String host) {
        try {
            return Optional.of(InetAddress.ofLiteral(host));
        } catch (IllegalArgumentException noAddress) {
            return Optional.empty();
        }
    }

    /** The one spelling under which an address is recorded and compared: without an IPv6 zone, which only this machine could read. */
    public static String spell(InetAddress address) {
        return address.getHostAddress().replaceFirst("%.*", "");
    }

    /** The IP address of a socket's end; empty if it has none. */
    public static Optional<InetAddress> addressOf(@Nullable SocketAddress socket) {
        return socket instanceof InetSocketAddress inet ? Optional.ofNullable(inet.getAddress()) : Optional.empty();
    }

    public boolean contains(InetAddress address) {
        return ranges.stream().anyMatch(range -> range.contains(address));
    }

    /** What {@link #parse} reads. */
    public List<String> texts() {
        return ranges.stream().map(Range::toString).toList();
    }
}
