package io.mqcontroller.it.client;

import io.mqcontroller.it.broker.Broker;
import io.mqcontroller.it.process.ApacheCommand;
import io.mqcontroller.it.process.Checkout;
import io.mqcontroller.it.process.ManagedProcess;
import io.mqcontroller.it.process.Patience;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.awaitility.Awaitility;
import org.jspecify.annotations.NullMarked;

/**
 * Starts commands of the client driver against one cluster.
 *
 * @param clientOptions the JVM options with which a client may create, write and read a topic
 */
@NullMarked
public record DriverLauncher(Path folder, String nameServer, List<String> clientOptions) {
    public static final List<String> SMALL_JVM = List.of("-Xmx256m", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1");

    public ManagedProcess start(String command, String topic, List<String> arguments) {
        return start(command, Checkout.CLIENT_RELEASE, SMALL_JVM, command, topic, arguments);
    }

    /** Starts a command with this release of the client, and with a log of this name. */
    public ManagedProcess start(
            String name,
            String release,
            List<String> jvmOptions,
            String command,
            String topic,
            List<String> arguments) {
        List<String> options = new ArrayList<>(jvmOptions);
        options.addAll(clientOptions);
        List<String> words = new ArrayList<>(List.of(command, nameServer, topic));
        words.addAll(arguments);
        Path home = folder.resolve("home-" + name);
        return ManagedProcess.start(
                name,
                folder,
                ApacheCommand.driver(release, home, String.join(" ", options), words.toArray(new String[0])),
                Map.of());
    }

    /** Creates a topic with four queues on each of these brokers. */
    public void createTopic(String topic, List<Broker> brokers) {
        List<String> queuesAndBrokers = new ArrayList<>(List.of("4"));
        brokers.forEach(broker -> queuesAndBrokers.add(broker.address()));
        Awaitility.await("the topic " + topic + " is created")
                .atMost(Patience.of(120))
                .pollInSameThread()
                .until(() -> start("topic", topic, queuesAndBrokers).awaitExit(60) == 0);
    }
}
