package io.mqcontroller.server.access;

import io.mqcontroller.controller.config.UserRole;
import java.util.EnumSet;
import java.util.Optional;
import java.util.Set;

/**
 * Lists what a request can need, which roles have that, and which hosts have it without credentials in protected mode. Controllers have
 * every right, since they can change the replicated state anyway.
 */
public enum Right {
    /** Nothing: everybody may. */
    NONE(Hosts.ALL),
    /** To speak as a controller. */
    MEMBER(Hosts.TRUSTED),
    /** To speak for a broker. */
    BROKER(Hosts.ALL, UserRole.BROKER),
    /** To find the leader, and the master of a group. */
    LOOK_UP(Hosts.ALL, UserRole.BROKER, UserRole.READER, UserRole.OPERATOR),
    /** To see the SyncStateSets of groups whose names one knows. Name servers reveal about as much. */
    INSPECT(Hosts.ALL, UserRole.READER, UserRole.OPERATOR),
    /** To look at all groups and controllers. */
    READ(Hosts.TRUSTED, UserRole.READER, UserRole.OPERATOR),
    /** To change what all depend on, and to look at what may be confidential. */
    OPERATE(Hosts.TRUSTED, UserRole.OPERATOR);

    private final Hosts hosts;
    private final Set<UserRole> holders;

    private enum Hosts {
        ALL,
        TRUSTED
    }

    Right(Hosts hosts, UserRole... holders) {
        this.hosts = hosts;
        this.holders = EnumSet.of(UserRole.CONTROLLER, holders);
    }

    /** Whether every host has it in protected mode. */
    boolean isPublic() {
        return hosts == Hosts.ALL;
    }

    public boolean isHeldBy(Optional<UserRole> role) {
        return this == NONE || role.filter(holders::contains).isPresent();
    }

    /** The roles that have it, for messages. */
    String holders() {
        return String.join(
                " or ",
                holders.stream()
                        .filter(role -> role != UserRole.CONTROLLER)
                        .map(role -> role.name().toLowerCase(java.util.Locale.ROOT))
                        .toList());
    }
}
