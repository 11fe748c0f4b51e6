package io.mqcontroller.agent.clients.decide;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mqcontroller.agent.clients.requests.RequestCodes;
import io.mqcontroller.agent.compat.ClientInternals;
import io.mqcontroller.agent.metadata.tables.UnstartedBroker;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.apache.rocketmq.broker.BrokerController;
import org.apache.rocketmq.remoting.RemotingServer;
import org.apache.rocketmq.remoting.protocol.RequestCode;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks the routing table against the requests that the release on the class path registers. */
@Tag("stores")
@NullMarked
class RequestKindTest {
    @Test
    void everyRegisteredRequestHasOneRow(@TempDir Path store) {
        Set<Integer> registered = new TreeSet<>();
        RemotingServer port = (RemotingServer) Proxy.newProxyInstance(
                RemotingServer.class.getClassLoader(),
                new Class<?>[] {RemotingServer.class},
                (proxy, method, arguments) -> {
                    if (method.getName().equals("registerProcessor")) {
                        registered.add((Integer) arguments[0]);
                    }
                    return null;
                });
        BrokerController broker = UnstartedBroker.in(store);
        try {
            broker.setRemotingServer(port);
            broker.setFastRemotingServer(port);
            broker.registerProcessor();
            // Fails if the release keeps its long polls in an unknown kind of table.
            ClientInternals.wakePolls(broker);
        } finally {
            UnstartedBroker.stop(broker);
        }
        List<Integer> rows = RequestCodes.where(kind -> true);
        assertEquals(rows.size(), Set.copyOf(rows).size(), "a request has two rows");
        assertTrue(registered.contains(RequestCode.PULL_MESSAGE));
        rows.forEach(registered::remove);
        assertEquals(Set.of(), registered, "add these request codes to RequestKind");
    }
}
