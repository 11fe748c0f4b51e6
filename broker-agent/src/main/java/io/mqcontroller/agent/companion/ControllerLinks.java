package io.mqcontroller.agent.companion;

import io.mqcontroller.agent.companion.LastWill.Login;
import io.mqcontroller.agent.runtime.Clock;
import io.mqcontroller.agent.runtime.ControllerAccess;
import io.mqcontroller.agent.runtime.ControllerCodec;
import io.mqcontroller.agent.runtime.ControllerConnection;
import io.mqcontroller.proto.controller.ClientFrame;
import io.mqcontroller.proto.controller.GroupReply;
import io.mqcontroller.proto.controller.ServerFrame;
import io.mqcontroller.proto.controller.StatusCode;
import java.util.HashMap;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.NullMarked;

/** Keeps one connection to each controller, which all of a companion's reports share. Any thread; never waits for the network. */
@NullMarked
public final class ControllerLinks implements AutoCloseable {
    private static final long DIAL_AGAIN_MS = 200;

    /** A connection without a usable response for this long is replaced, because a firewall may have dropped it. */
    private static final long SILENT_MS = 3_000;

    private final Function<Login, ControllerAccess> access;
    private final Map<String, Link> links = new HashMap<>();
    private final Map<Long, Consumer<GroupReply>> receivers = new ConcurrentHashMap<>();

    /** Begins above the id of the hello. */
    private final AtomicLong nextRequestId = new AtomicLong(2);

    public ControllerLinks(Function<Login, ControllerAccess> access) {
        this.access = access;
    }

    /** Returns the request id whose responses the receiver gets. No receiver thus acts on a response that is older than itself. */
    long register(Consumer<GroupReply> receiver) {
        long requestId = nextRequestId.getAndIncrement();
        receivers.put(requestId, receiver);
        return requestId;
    }

    void unregister(long requestId) {
        receivers.remove(requestId);
    }

    /** Sends to all controllers of the will, and connects where necessary. */
    synchronized void send(LastWill will, ClientFrame request) {
        links.forEach((controller, link) -> {
            if (!will.controllers().contains(controller)) {
                link.connection.close();
            }
        });
        links.keySet().retainAll(will.controllers());
        for (String controller : will.controllers()) {
            Link link = links.get(controller);
            if (link != null && !link.needsReplacement()) {
                link.send(request);
                continue;
            }
            if (link != null) {
                link.connection.close();
            }
            Link next = new Link(controller, access.apply(will.login()), request);
            links.put(controller, next);
            next.connection.open();
        }
    }

    @Override
    public synchronized void close() {
        links.values().forEach(link -> link.connection.close());
    }

    private final class Link implements ControllerConnection.Listener {
        private final ControllerConnection connection;
        private final long dialedNanos = System.nanoTime();
        private ClientFrame newest;
        private OptionalLong unansweredSinceNanos = OptionalLong.empty();
        private boolean greeted;
        private boolean lost;

        Link(String controller, ControllerAccess login, ClientFrame first) {
            newest = first;
            connection = new ControllerConnection(controller, login, ControllerCodec.hello("companion"), this);
        }

        synchronized boolean needsReplacement() {
            return lost
                    ? Clock.msSince(dialedNanos) > DIAL_AGAIN_MS
                    : unansweredSinceNanos.isPresent() && Clock.msSince(unansweredSinceNanos.getAsLong()) > SILENT_MS;
        }

        synchronized void send(ClientFrame request) {
            newest = request;
            if (greeted) {
                unansweredSinceNanos = OptionalLong.of(unansweredSinceNanos.orElse(System.nanoTime()));
                connection.send(request);
            }
        }

        @Override
        public synchronized void greeted(ServerFrame hello) {
            greeted = true;
            send(newest);
        }

        @Override
        public void received(ServerFrame frame) {
            if (frame.hasGroup() || frame.getStatus().getCode() == StatusCode.NOT_LEADER) {
                onResponse();
            }
            Consumer<GroupReply> receiver = receivers.get(frame.getRequestId());
            if (receiver != null && frame.hasGroup()) {
                receiver.accept(frame.getGroup());
            }
        }

        private synchronized void onResponse() {
            unansweredSinceNanos = OptionalLong.empty();
        }

        @Override
        public synchronized void lost(String reason) {
            lost = true;
        }
    }
}
