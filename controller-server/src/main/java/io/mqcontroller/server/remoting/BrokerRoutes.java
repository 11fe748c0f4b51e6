package io.mqcontroller.server.remoting;

import io.mqcontroller.controller.state.GroupKey;
import java.util.LinkedHashSet;
import java.util.Set;

/**
 * Remembers which brokers connect with TLS. They are dialled in the way in which they came, which is the one that is sure to work:
 * a broker has one switch for all that it dials, and one that demands TLS dials with it. Any thread.
 */
public final class BrokerRoutes {
    /** Enough for 30,000 brokers; beyond it the address that was noted first is forgotten. */
    static final int MAX_BYTES = 8 << 20;

    private static final int BYTES_PER_ENTRY = 128;

    private final Set<Route> withTls = new LinkedHashSet<>();
    private long bytes;

    /** With its group, because anyone can create a group and name another broker's address in it. */
    private record Route(GroupKey group, String address) {
        long bytes() {
            return BYTES_PER_ENTRY
                    + 2L * (group.cluster().length() + group.brokerName().length() + address.length());
        }
    }

    /** Notes how the broker that listens at this address has connected. */
    synchronized void came(GroupKey group, String address, boolean encrypted) {
        Route route = new Route(group, address);
        forget(route);
        if (encrypted) {
            withTls.add(route);
            bytes += route.bytes();
        }
        while (bytes > MAX_BYTES) {
            forget(withTls.iterator().next());
        }
    }

    synchronized boolean isWithTls(GroupKey group, String address) {
        return withTls.contains(new Route(group, address));
    }

    private void forget(Route route) {
        if (withTls.remove(route)) {
            bytes -= route.bytes();
        }
    }
}
