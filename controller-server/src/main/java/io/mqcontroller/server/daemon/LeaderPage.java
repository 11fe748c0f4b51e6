package io.mqcontroller.server.daemon;

import static io.mqcontroller.shared.log.Quoted.quoted;

import io.mqcontroller.proto.controller.ClientFrame;
import io.mqcontroller.proto.controller.ConfigReply;
import io.mqcontroller.proto.controller.ConfigRequest;
import io.mqcontroller.proto.controller.ConfigValue;
import io.mqcontroller.proto.controller.OperatorRequest;
import io.mqcontroller.raft.core.NodeId;
import io.mqcontroller.server.operators.HttpSiteAddress;
import io.mqcontroller.wire.client.CallException;
import io.mqcontroller.wire.client.Controllers;
import io.mqcontroller.wire.client.Endpoint;
import io.mqcontroller.wire.client.Login;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Finds the URL of the leader's console, for the page of a follower. Asks the leader once after each change of leadership. */
final class LeaderPage implements Supplier<String> {
    private static final Logger LOG = LoggerFactory.getLogger(LeaderPage.class);
    private static final long TIMEOUT_MS = 2_000;
    private static final long PAUSE_NANOS = TimeUnit.SECONDS.toNanos(5);

    private final NodeId self;
    private final Supplier<Optional<NodeId>> leader;
    private final Supplier<? extends Map<NodeId, String>> addresses;
    private final String version;
    private final Login login;
    private final Executor mayWait;
    private volatile Known known = new Known(Optional.empty(), "");
    private long nextTryNanos = System.nanoTime();

    /** @param url empty: it has none that can be reached */
    private record Known(Optional<NodeId> leader, String url) {}

    /**
     * @param addresses of the controllers' one port
     * @param version of this software
     * @param login how it connects to the leader
     * @param mayWait asks the leader
     */
    LeaderPage(
            NodeId self,
            Supplier<Optional<NodeId>> leader,
            Supplier<? extends Map<NodeId, String>> addresses,
            String version,
            Login login,
            Executor mayWait) {
        this.self = self;
        this.leader = leader;
        this.addresses = addresses;
        this.version = version;
        this.login = login;
        this.mayWait = mayWait;
    }

    /** The URL of the leader's console; empty if there is none, or it is not known yet. Does not block; one thread. */
    @Override
    public String get() {
        Optional<NodeId> now = leader.get();
        if (now.isEmpty() || now.get().equals(self)) {
            return "";
        }
        Known last = known;
        if (last.leader().equals(now)) {
            return last.url();
        }
        String address = addresses.get().getOrDefault(now.get(), "");
        if (!address.isEmpty() && System.nanoTime() - nextTryNanos >= 0) {
            nextTryNanos = System.nanoTime() + PAUSE_NANOS;
            try {
                mayWait.execute(() -> ask(now.get(), address));
            } catch (RejectedExecutionException busy) {
                LOG.atDebug().addKeyValue("cause", quoted("too much waits")).log("event=leader_page_unknown");
            }
        }
        return "";
    }

    private void ask(NodeId whom, String address) {
        try {
            Endpoint endpoint = Endpoint.parse(address);
            ConfigReply reply = new Controllers(List.of(endpoint), TIMEOUT_MS, version, login)
                    .askAny(() -> ClientFrame.newBuilder()
                            .setOperator(OperatorRequest.newBuilder().setConfig(ConfigRequest.getDefaultInstance())))
                    .getOperator()
                    .getConfig();
            Map<String, String> values = reply.getValuesList().stream()
                    .collect(Collectors.toMap(ConfigValue::getKey, ConfigValue::getValue));
            known = new Known(Optional.of(whom), urlOf(endpoint.host(), values));
        } catch (CallException | RuntimeException e) {
            LOG.atDebug()
                    .addKeyValue("leader", whom)
                    .addKeyValue("cause", quoted(e.toString()))
                    .log("event=leader_page_unknown");
        }
    }

    /**
     * @param host of the leader's other port
     * @param values the leader's configuration
     */
    static String urlOf(String host, Map<String, String> values) {
        String site = HttpSiteAddress.of(host, values);
        return site.isEmpty() || !values.getOrDefault("enableConsole", "false").equals("true") ? "" : site + "/";
    }
}
