package io.mqcontroller.server.daemon;

import static io.mqcontroller.shared.log.Quoted.quoted;

import io.mqcontroller.proto.controller.ClientFrame;
import io.mqcontroller.proto.controller.ClusterRequest;
import io.mqcontroller.raft.core.NodeId;
import io.mqcontroller.wire.client.CallException;
import io.mqcontroller.wire.client.Controllers;
import io.mqcontroller.wire.client.Endpoint;
import io.mqcontroller.wire.client.Login;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Asks the other controllers whether they answer, for the page of one that does not lead: Raft tells that only to a leader.
 * Asks while pages are open, with two seconds in between.
 */
final class AnsweringControllers implements Supplier<Map<NodeId, Boolean>> {
    private static final Logger LOG = LoggerFactory.getLogger(AnsweringControllers.class);
    private static final long TIMEOUT_MS = 1_000;
    private static final long PAUSE_NANOS = TimeUnit.SECONDS.toNanos(2);

    private final NodeId self;
    private final Supplier<? extends Map<NodeId, String>> addresses;
    private final String version;
    private final Login login;
    private final AtomicBoolean asking = new AtomicBoolean();
    private volatile Map<NodeId, Boolean> known = Map.of();
    private volatile long nextNanos = System.nanoTime();

    /**
     * @param addresses of the controllers' one port
     * @param version of this software
     * @param login how it connects to the others
     */
    AnsweringControllers(NodeId self, Supplier<? extends Map<NodeId, String>> addresses, String version, Login login) {
        this.self = self;
        this.addresses = addresses;
        this.version = version;
        this.login = login;
    }

    /** Whether each of the others answered when it was asked last. Does not block. */
    @Override
    public Map<NodeId, Boolean> get() {
        if (System.nanoTime() - nextNanos >= 0 && asking.compareAndSet(false, true)) {
            // A thread of its own: a machine that is gone takes the whole time, and others wait for the daemon's
            // blocking calls.
            Thread thread = new Thread(this::ask, "ask-controllers");
            thread.setDaemon(true);
            thread.start();
        }
        return known;
    }

    private void ask() {
        try {
            List<NodeId> ids = new ArrayList<>();
            List<Endpoint> others = new ArrayList<>();
            for (Map.Entry<NodeId, String> member : addresses.get().entrySet()) {
                if (!member.getKey().equals(self) && !member.getValue().isEmpty()) {
                    ids.add(member.getKey());
                    others.add(Endpoint.parse(member.getValue()));
                }
            }
            List<Controllers.Answer> answers = new Controllers(others, TIMEOUT_MS, version, login)
                    .askEach(others, () -> ClientFrame.newBuilder().setCluster(ClusterRequest.getDefaultInstance()));
            Map<NodeId, Boolean> told = new TreeMap<>();
            for (int i = 0; i < ids.size(); i++) {
                told.put(ids.get(i), answers.get(i).isThere());
            }
            known = told;
        } catch (CallException | RuntimeException e) {
            LOG.atDebug().addKeyValue("cause", quoted(e.toString())).log("event=controllers_not_asked");
        } finally {
            nextNanos = System.nanoTime() + PAUSE_NANOS;
            asking.set(false);
        }
    }
}
