package io.mqcontroller.it.load;

import io.mqcontroller.it.broker.Broker;
import io.mqcontroller.it.client.ClientErrands;
import io.mqcontroller.it.client.DriverLauncher;
import io.mqcontroller.it.cluster.TestCluster;
import io.mqcontroller.it.history.History;
import io.mqcontroller.it.history.Send;
import io.mqcontroller.it.history.Stored;
import io.mqcontroller.it.process.Checkout;
import io.mqcontroller.it.process.ManagedProcess;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;

/** Names the topic of a {@link Load}, and the way to its cluster. */
public record TestTopic(DriverLauncher driver, String name) {
    private static final int QUEUES = 4;

    /** A broker that has just started on a busy machine may respond later than the client waits. */
    private static final int CREATE_ATTEMPTS = 3;

    private static final AtomicInteger STARTS = new AtomicInteger();

    public static TestTopic of(TestCluster cluster, String name) {
        return of(cluster.folder(), cluster.nameServer().address(), name);
    }

    /** @param folder for the clients' logs */
    public static TestTopic of(Path folder, String nameServers, String name) {
        return new TestTopic(new DriverLauncher(folder, nameServers, List.of()), name);
    }

    /** Creates a topic with four queues on each broker of the cluster. */
    public static TestTopic create(TestCluster cluster, String name) {
        return of(cluster, name)
                .create(QUEUES, cluster.brokers().stream().map(Broker::address).toList());
    }

    /** Creates it on the brokers at these addresses, without credentials. */
    public TestTopic create(int queues, List<String> brokers) {
        List<String> command = new ArrayList<>(List.of("topic", driver.nameServer(), name, Integer.toString(queues)));
        command.addAll(brokers);
        List<String> report = List.of();
        for (int i = 0; i < CREATE_ATTEMPTS; i++) {
            report = ClientErrands.run(driver.folder(), 60, command.toArray(String[]::new));
            if (report.stream().anyMatch(line -> line.startsWith("END "))) {
                return this;
            }
        }
        throw new IllegalStateException("cannot create the topic " + name + ":\n" + String.join("\n", report));
    }

    /** Sends this many messages of a mebibyte, and returns when all are acknowledged. */
    public void fill(int mebibytes) {
        Client client = Client.producer(1_000, 100)
                .with("keys", "fill")
                .with("count", mebibytes)
                .with("bytes", 1 << 20)
                .with("compressMsgBodyOverHowmuch", Integer.MAX_VALUE)
                .with("sendMsgTimeout", 10_000)
                .with("mqClientApiTimeout", 10_000)
                .with("retryTimesWhenSendFailed", 5);
        try (ManagedProcess producer = start(client)) {
            if (producer.awaitExit(300) != 0
                    || !History.of(producer.lines()).sends().stream().allMatch(Send::isAcknowledged)) {
                throw new IllegalStateException("cannot fill the topic " + name + ":\n" + producer.tail(30));
            }
        }
    }

    /** Reads each queue from its first to its last message, without credentials. */
    public List<Stored> read() {
        return Stored.parse(ClientErrands.run(driver.folder(), 60, "read", driver.nameServer(), name, "40000"));
    }

    /** The same for a large or secured topic, in a process of its own. */
    public List<Stored> readPatiently() {
        try (ManagedProcess reader =
                start(new Client("read", List.of("300000"), List.of(), Checkout.NEWEST_RELEASE, List.of()))) {
            if (reader.awaitExit(310) != 0) {
                throw new IllegalStateException("cannot read the topic " + name + ":\n" + reader.tail(20));
            }
            return Stored.parse(reader.lines());
        }
    }

    /** Each process gets a log of its own, because its history is read from there. */
    ManagedProcess start(Client client) {
        return driver.start(
                client.command() + "-" + name + "-" + STARTS.incrementAndGet(),
                client.release(),
                client.jvmOptions(),
                client.command(),
                name,
                client.arguments());
    }
}
