package io.mqcontroller.agent.runtime;

import java.util.List;
import java.util.Optional;

/** Moves an address that all replicas of a group share to the master, so that clients need not refresh their routes. */
public interface MovingAddress extends AutoCloseable {
    void start();

    /** The host and port for clients of a broker that listens on this port. */
    String address(int listenPort);

    /** The address of the previous epoch's master, unless this master or its successor uses it too. */
    default Optional<String> formerAddress() {
        return Optional.empty();
    }

    /** Whether this broker is to register under the address. Any thread. */
    boolean isHeld();

    /** Moves the address to this broker. A role switch calls it, so it must not wait for another machine. */
    void take(int masterEpoch);

    /** Gives the address up, because another broker is master or will be. Does not block. */
    void letGo();

    /** The command that releases the address of a killed broker; empty if none is needed. */
    List<String> letGoCommand();

    @Override
    void close();
}
