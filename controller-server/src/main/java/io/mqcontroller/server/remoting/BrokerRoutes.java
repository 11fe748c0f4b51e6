package io.mqcontroller.server.remoting;

import java.util.LinkedHashSet;
import java.util.Set;

/**
 * Remembers which brokers connect with TLS. They are dialled in the way in which they came, which is the one that is sure to work:
 * a broker has one switch for all that it dials, and one that demands TLS dials with it. Any thread.
 */
public final class BrokerRoutes {
    /** Enough for 30,000 brokers; beyond it the address that was noted first is forgotten. */
    static final int MAX_BYTES = 4 << 20;

    private static final int BYTES_PER_ENTRY = 96;

    private final Set<String> withTls = new LinkedHashSet<>();
    private long bytes;

    /** Notes how the broker that listens at this address has connected. */
    synchronized void came(String address, boolean encrypted) {
        forget(address);
        if (encrypted) {
            withTls.add(address);
            bytes += bytesOf(address);
        }
        while (bytes > MAX_BYTES) {
            forget(withTls.iterator().next());
        }
    }

    synchronized boolean isWithTls(String address) {
        return withTls.contains(address);
    }

    private void forget(String address) {
        if (withTls.remove(address)) {
            bytes -= bytesOf(address);
        }
    }

    private static long bytesOf(String address) {
        return BYTES_PER_ENTRY + 2L * address.length();
    }
}
