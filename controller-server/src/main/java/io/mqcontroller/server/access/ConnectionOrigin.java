package io.mqcontroller.server.access;

import io.mqcontroller.controller.state.Origin;
import io.mqcontroller.controller.state.Origin.Trust;
import io.mqcontroller.shared.config.Secrets;
import io.mqcontroller.shared.net.AddressRanges;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Gives each request of one connection its {@link Origin}. In protected mode every host has {@link Right#BROKER}, and the controller
 * narrows that to single replicas by the origin, because only it has the current state. On the connection's event loop.
 */
@NullMarked
public final class ConnectionOrigin {
    private final AccessControl access;
    private final Origin vouched;
    private final Origin restricted;

    /** The trusted hosts for which {@link #trusted} was found: a connection may carry thousands of heartbeats a second. */
    private @Nullable AddressRanges checkedFor;

    private boolean trusted;

    /** @param secret from an agent's hello; "" if there is none */
    public ConnectionOrigin(AccessControl access, Caller ofConnection, String secret) {
        this.access = access;
        String host = AddressRanges.literal(ofConnection.host())
                .map(AddressRanges::spell)
                .orElse("");
        String secretHash = secret.isEmpty() ? "" : Secrets.digest(secret);
        boolean isProtected = access.enforcement().isProtected();
        vouched = new Origin(host, isProtected ? Trust.TRUSTED : Trust.UNCHECKED, secretHash);
        restricted = new Origin(host, isProtected ? Trust.RESTRICTED : Trust.RESTRICTED_ONCE_BEGUN, secretHash);
    }

    /**
     * The origin of a request that the table of rights lets pass. The grace period restricts hosts too, or enabling authentication would
     * let a stranger pose as a replica that protected mode had tied to its host.
     */
    public Origin of(Caller caller) {
        boolean hostMatters =
                access.enforcement().isProtected() || access.enforcement().isWaiting();
        return hostMatters && !isVouchedFor(caller) ? restricted : vouched;
    }

    /** For a request that needs no permission at all. */
    public Origin unchecked() {
        return vouched;
    }

    private boolean isVouchedFor(Caller caller) {
        if (caller.role().isPresent()) {
            return access.vouchesFor(caller, Right.BROKER) || access.vouchesFor(caller, Right.OPERATE);
        }
        AddressRanges ranges = access.trusted().ranges();
        if (!ranges.equals(checkedFor)) {
            checkedFor = ranges;
            trusted = access.trusted().contains(caller.host());
        }
        return trusted;
    }
}
