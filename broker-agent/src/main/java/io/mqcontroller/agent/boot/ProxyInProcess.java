package io.mqcontroller.agent.boot;

import io.mqcontroller.agent.jobs.Wait;
import io.mqcontroller.agent.peers.NameServers;
import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.apache.rocketmq.broker.BrokerController;
import org.apache.rocketmq.common.BrokerConfig;
import org.apache.rocketmq.common.MixAll;

/**
 * Starts RocketMQ's proxy in the process of the broker. It serves its clients as a proxy of the cluster, and not of this
 * broker alone: another replica may be master at any time.
 */
public final class ProxyInProcess {
    private static final String STARTUP = "org.apache.rocketmq.proxy.ProxyStartup";
    private static final long POLL_MS = 250;

    private final Method main;

    private ProxyInProcess(Method main) {
        this.main = main;
    }

    /** @throws IllegalArgumentException if the installation has no proxy */
    public static ProxyInProcess find() {
        try {
            return new ProxyInProcess(Class.forName(STARTUP).getMethod("main", String[].class));
        } catch (ReflectiveOperationException e) {
            throw new IllegalArgumentException(
                    "--enable-proxy needs rocketmq-proxy-VERSION.jar in the lib directory of RocketMQ's installation",
                    e);
        }
    }

    /**
     * Starts the proxy as soon as the cluster has a master; returns when it serves.
     *
     * @param file its configuration; empty: that of the installation, or its defaults
     */
    public void start(Optional<Path> file, BrokerController broker) throws IOException, InterruptedException {
        awaitMaster(broker);
        BrokerConfig config = broker.getBrokerConfig();
        Path inHome = Path.of(config.getRocketmqHome(), "conf/rmq-proxy.json");
        Path configuration =
                file.isPresent() ? file.get() : Files.exists(inHome) ? inHome : defaults(config.getBrokerClusterName());
        List<String> arguments =
                List.of("-pm", "cluster", "-pc", configuration.toString(), "-n", config.getNamesrvAddr());
        try {
            main.invoke(null, (Object) arguments.toArray(new String[0]));
        } catch (IllegalAccessException | InvocationTargetException e) {
            throw new IllegalStateException("the proxy did not start", e);
        }
    }

    /** The proxy creates a topic when it starts. If no master takes it, the proxy exits the process, and the broker with it. */
    private static void awaitMaster(BrokerController broker) throws InterruptedException {
        NameServers nameServers = new NameServers(broker);
        String cluster = broker.getBrokerConfig().getBrokerClusterName();
        if (!hasMaster(nameServers, cluster)) {
            System.out.println("mqbroker: the proxy starts when the name servers know a master of this cluster");
            do {
                Wait.pause(POLL_MS);
            } while (!hasMaster(nameServers, cluster));
        }
    }

    private static boolean hasMaster(NameServers nameServers, String cluster) throws InterruptedException {
        return nameServers.allGroups().stream()
                .anyMatch(group -> cluster.equals(group.getCluster())
                        && group.getBrokerAddrs().containsKey(MixAll.MASTER_ID));
    }

    private static Path defaults(String cluster) throws IOException {
        Path file = Files.createTempFile("rmq-proxy", ".json");
        file.toFile().deleteOnExit();
        return Files.writeString(
                file,
                "{\"rocketMQClusterName\": \"" + cluster.replace("\\", "\\\\").replace("\"", "\\\"") + "\"}");
    }
}
