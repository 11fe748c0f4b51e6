package io.mqcontroller.agent.rocketmq;

import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * Starts RocketMQ's proxy in the process of the broker. It serves its clients as a proxy of the cluster, and not of this
 * broker alone: another replica may be master at any time.
 */
final class ProxyInProcess {
    private static final String STARTUP = "org.apache.rocketmq.proxy.ProxyStartup";

    private final Method main;

    private ProxyInProcess(Method main) {
        this.main = main;
    }

    /** @throws IllegalArgumentException if the installation has no proxy */
    static ProxyInProcess find() {
        try {
            return new ProxyInProcess(Class.forName(STARTUP).getMethod("main", String[].class));
        } catch (ReflectiveOperationException e) {
            throw new IllegalArgumentException(
                    "--enable-proxy needs rocketmq-proxy-VERSION.jar in the lib directory of RocketMQ's installation",
                    e);
        }
    }

    /**
     * Starts the proxy; returns when it serves.
     *
     * @param file its configuration; empty: that of the installation, or its defaults
     */
    void start(Optional<Path> file, Path home, String cluster, String nameServers) throws IOException {
        Path inHome = home.resolve("conf/rmq-proxy.json");
        Path configuration = file.isPresent() ? file.get() : Files.exists(inHome) ? inHome : defaults(cluster);
        List<String> arguments = List.of("-pm", "cluster", "-pc", configuration.toString(), "-n", nameServers);
        try {
            main.invoke(null, (Object) arguments.toArray(new String[0]));
        } catch (IllegalAccessException | InvocationTargetException e) {
            throw new IllegalStateException("the proxy did not start", e);
        }
    }

    private static Path defaults(String cluster) throws IOException {
        Path file = Files.createTempFile("rmq-proxy", ".json");
        file.toFile().deleteOnExit();
        return Files.writeString(
                file,
                "{\"rocketMQClusterName\": \"" + cluster.replace("\\", "\\\\").replace("\"", "\\\"") + "\"}");
    }
}
