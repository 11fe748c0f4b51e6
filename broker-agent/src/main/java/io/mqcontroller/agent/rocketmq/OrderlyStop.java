package io.mqcontroller.agent.rocketmq;

import io.mqcontroller.agent.core.AgentState;
import io.mqcontroller.agent.core.AgentStatus;
import io.mqcontroller.agent.rocketmq.forwarding.ClientRequests;
import io.mqcontroller.agent.rocketmq.forwarding.ConsumerRelay;
import io.mqcontroller.agent.rocketmq.forwarding.SendRelay;
import io.mqcontroller.agent.runtime.BrokerAgent;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.function.Supplier;
import org.apache.rocketmq.remoting.RemotingServer;

/** Hands the role and the clients of a broker that was asked to end over to the next master. */
final class OrderlyStop {
    /** Longer than the agent itself waits for a slave to have everything, and for a controller to answer. */
    private static final long RESIGN_WITHIN_MS = 3_500;

    /** Slaves that ask all the time need some milliseconds. */
    private static final long TABLES_WITHIN_MS = 1_000;

    private final AgentBrokerController broker;
    private final SendRelay relay;
    private final Supplier<Optional<String>> otherMaster;

    /** Null: nothing is passed on at the end. */
    private Thread relaying;

    OrderlyStop(AgentBrokerController broker, SendRelay relay, Supplier<Optional<String>> otherMaster) {
        this.broker = broker;
        this.relay = relay;
        this.otherMaster = otherMaster;
    }

    /**
     * Has the controllers elect another master, if this broker is one.
     *
     * @param relayMs for so long sends are passed on to it; 0: not at all
     */
    void giveRoleBack(BrokerAgent agent, RocketMqBrokerReplica replica, long relayMs) {
        AgentStatus status = agent.status();
        if (status == null) {
            return;
        }
        boolean handsOver =
                status.state() == AgentState.MASTER && status.acking().size() > 1;
        boolean relays = handsOver && relayMs > 0;
        if (relays) {
            relay.open();
        }
        try {
            if (handsOver) {
                replica.handTablesOver(TABLES_WITHIN_MS);
            }
            agent.resign(RESIGN_WITHIN_MS);
        } finally {
            broker.movingAddress().letGo();
            if (relays) {
                relaying = relay.start(relayMs);
            }
        }
    }

    /**
     * Closes the store without waiting for the ports: who has asked this process to end may kill it soon. If this broker
     * was master, the new one already serves its clients, through the ports that stay open here.
     */
    void close(Runnable closeStore) {
        List<RemotingServer> open = List.of(broker.getRemotingServer(), broker.getFastRemotingServer());
        broker.setRemotingServer(closedPort());
        broker.setFastRemotingServer(closedPort());
        if (relaying == null) {
            BrokerAgent.daemons("mqagent-ports")
                    .newThread(() -> open.forEach(RemotingServer::shutdown))
                    .start();
            closeStore.run();
        } else {
            closeWhileForwarding(open, closeStore);
        }
    }

    private void closeWhileForwarding(List<RemotingServer> open, Runnable closeStore) {
        ExecutorService forwarding = ClientRequests.forwardAll(
                open, new ConsumerRelay(() -> broker.getBrokerOuterAPI().getRemotingClient(), otherMaster));
        try {
            closeStore.run();
            relaying.join();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            open.forEach(RemotingServer::shutdown);
            forwarding.shutdown();
        }
    }

    /** Stands where RocketMQ looks for ports to close, which it does before anything else. */
    private static RemotingServer closedPort() {
        return (RemotingServer) Proxy.newProxyInstance(
                RemotingServer.class.getClassLoader(),
                new Class<?>[] {RemotingServer.class},
                (proxy, method, arguments) -> null);
    }
}
