package io.mqcontroller.agent.runtime;

import io.mqcontroller.shared.net.AddressRanges;
import java.net.InetAddress;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;

/**
 * Tells whether a broker trusts a host: its own machine, and the hosts that the controllers trust. Their last list holds while they are
 * unreachable. Until they have sent one, which those of 0.7.0 never do, the hosts in {@code controllerAddr} stand in for it. Any thread.
 */
@NullMarked
public final class HostTrust {
    private final Supplier<String> controllerAddr;
    private volatile AddressRanges told = AddressRanges.NONE;

    /** @param controllerAddr the value of this key now */
    public HostTrust(Supplier<String> controllerAddr) {
        this.controllerAddr = controllerAddr;
    }

    /** @param ranges from the response to a heartbeat; empty if they have not changed */
    public void learn(List<String> ranges) {
        try {
            told = ranges.isEmpty() ? told : AddressRanges.parse(ranges);
        } catch (IllegalArgumentException unreadable) {
            told = AddressRanges.NONE;
        }
    }

    /** May wait for the name service until the controllers have sent their list. */
    public boolean contains(InetAddress host) {
        AddressRanges ranges = told;
        return ranges.contains(host)
                || HostLookup.isOwn(host)
                || (ranges.equals(AddressRanges.NONE) && isController(host));
    }

    /** What to do with a request that this host may not send. */
    public String remedyFor(InetAddress host) {
        String elsewhere = "send it from the broker's machine or a controller's";
        return told.equals(AddressRanges.NONE)
                ? elsewhere + ", because no controller has sent trustedHosts to this broker yet"
                : elsewhere + ", or run on a controller's machine: mqctl config set trustedHosts LIST,"
                        + host.getHostAddress().replaceFirst("%.*", "")
                        + " (mqctl config show trustedHosts prints LIST; omit an empty one)";
    }

    private boolean isController(InetAddress host) {
        return Controllers.parse(controllerAddr).stream()
                .anyMatch(address -> HostLookup.leadsTo(address, host::equals));
    }
}
