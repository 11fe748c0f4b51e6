package io.mqcontroller.controller.state;

import java.util.Comparator;
import org.jspecify.annotations.NullMarked;

/**
 * Names a process that is no broker, and that can be drained.
 *
 * @param name a controller's id, or a name server's {@code host:port}
 */
@NullMarked
public record Server(Kind kind, String name) implements Comparable<Server> {
    private static final Comparator<Server> ORDER =
            Comparator.comparing(Server::kind).thenComparing(Server::name);

    /** Lists the kinds. Their order is that of a snapshot, so it is part of the state's hash. */
    public enum Kind {
        CONTROLLER,
        NAME_SERVER
    }

    public static Server controller(String id) {
        return new Server(Kind.CONTROLLER, id);
    }

    public static Server nameServer(String address) {
        return new Server(Kind.NAME_SERVER, address);
    }

    public boolean isController() {
        return kind == Kind.CONTROLLER;
    }

    @Override
    public int compareTo(Server other) {
        return ORDER.compare(this, other);
    }

    @Override
    public String toString() {
        return (isController() ? "controller " : "name server ") + name;
    }
}
