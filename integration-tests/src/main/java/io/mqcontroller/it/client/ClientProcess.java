package io.mqcontroller.it.client;

import io.mqcontroller.it.history.Receptions;
import io.mqcontroller.it.history.Send;
import io.mqcontroller.it.process.ApacheCommand;
import io.mqcontroller.it.process.Checkout;
import io.mqcontroller.it.process.ManagedProcess;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Apache's client in a process of its own, through the client driver. */
public final class ClientProcess implements AutoCloseable {
    /** Makes the driver's producer try each send once, and find a new master soon: most tests measure the servers, not the client. */
    public static final String SINGLE_ATTEMPT =
            "retryTimesWhenSendFailed=0 retryTimesWhenSendAsyncFailed=0 pollNameServerInterval=100";

    /** A broker that has just started on a busy machine may answer later than the client waits. */
    private static final int TOPIC_TRIES = 3;

    private final ManagedProcess process;
    private final ParsedOutput<Send> sends = new ParsedOutput<>(this::lines, Send::parse);

    private ClientProcess(String name, Path folder, String... arguments) {
        this(Checkout.CLIENT_RELEASE, name, folder, arguments);
    }

    private ClientProcess(String release, String name, Path folder, String... arguments) {
        List<String> command = ApacheCommand.driver(
                release, folder.resolve("home-" + name), "-Xmx96m -XX:+UseSerialGC -XX:TieredStopAtLevel=1", arguments);
        process = ManagedProcess.start(name, folder, command, Map.of());
    }

    /** Makes a topic on each of the brokers. */
    public static void createTopic(Path folder, String nameServer, String topic, int queues, List<String> brokers) {
        List<String> arguments = new ArrayList<>(List.of("topic", nameServer, topic, Integer.toString(queues)));
        arguments.addAll(brokers);
        List<String> report = List.of();
        for (int i = 0; i < TOPIC_TRIES; i++) {
            report = ClientErrands.run(folder, 60, arguments.toArray(new String[0]));
            if (report.stream().anyMatch(line -> line.startsWith("END "))) {
                return;
            }
        }
        throw new IllegalStateException("cannot make topic " + topic + ":\n" + String.join("\n", report));
    }

    /** Sends until {@link #finish}: so many messages a second, each tried once with this time limit. */
    public static ClientProcess producer(
            Path folder, String nameServer, String topic, String keyPrefix, int ratePerSecond, int timeoutMs) {
        return sender(
                folder,
                nameServer,
                topic,
                keyPrefix,
                SINGLE_ATTEMPT + " rate=" + ratePerSecond + " sendMsgTimeout=" + timeoutMs);
    }

    /** Sends until {@link #finish} as RocketMQ's producers do by themselves, but asks the name server so often. */
    public static ClientProcess ordinaryProducer(
            Path folder, String nameServer, String topic, String keyPrefix, int ratePerSecond, long pollMs) {
        return sender(
                folder, nameServer, topic, keyPrefix, "rate=" + ratePerSecond + " pollNameServerInterval=" + pollMs);
    }

    /**
     * Sends to each of these brokers until {@link #finish}, master or not, without waiting for answers.
     *
     * @param largeBytes by which some messages are larger than the others
     */
    public static ClientProcess direct(
            Path folder, String topic, int ratePerSecond, int timeoutMs, int largeBytes, List<String> brokers) {
        List<String> arguments = new ArrayList<>(List.of(
                "direct",
                topic,
                topic,
                Integer.toString(ratePerSecond),
                Integer.toString(timeoutMs),
                Integer.toString(largeBytes)));
        arguments.addAll(brokers);
        return new ClientProcess("direct-" + topic, folder, arguments.toArray(new String[0]));
    }

    /** As {@link #producer}, but does not wait for answers: it sends on, in turn over so many connections. */
    public static ClientProcess pressingProducer(
            Path folder,
            String nameServer,
            String topic,
            String keyPrefix,
            int ratePerSecond,
            int timeoutMs,
            int connections) {
        return sender(
                folder,
                nameServer,
                topic,
                keyPrefix,
                SINGLE_ATTEMPT + " async=true rate=" + ratePerSecond + " sendMsgTimeout=" + timeoutMs + " connections="
                        + connections);
    }

    private static ClientProcess sender(
            Path folder, String nameServer, String topic, String keyPrefix, String options) {
        List<String> arguments = new ArrayList<>(List.of("send", nameServer, topic, keyPrefix));
        arguments.addAll(List.of(options.split(" ")));
        return new ClientProcess("producer-" + keyPrefix, folder, arguments.toArray(new String[0]));
    }

    /** Sends so many mebibytes, a mebibyte a message; returns when all of it is acknowledged. */
    public static void fill(Path folder, String nameServer, String topic, int mebibytes) {
        String options = "count=" + mebibytes + " bytes=1048576 compressMsgBodyOverHowmuch=" + Integer.MAX_VALUE
                + " sendMsgTimeout=10000 mqClientApiTimeout=10000 retryTimesWhenSendFailed=5 pollNameServerInterval=100";
        try (ClientProcess client = sender(folder, nameServer, topic, "fill", options)) {
            if (client.process.awaitExit(300) != 0 || !client.sends().stream().allMatch(Send::isAcknowledged)) {
                throw new IllegalStateException("cannot fill topic " + topic + ":\n" + client.process.tail(30));
            }
        }
    }

    /** Consumes until {@link #finish}. */
    public static ClientProcess consumer(Path folder, String nameServer, String topic, String group) {
        return new ClientProcess("consumer-" + group, folder, "consume", nameServer, topic, group);
    }

    /** The same, but it asks the name server for the master as seldom as RocketMQ's consumers do by themselves. */
    public static ClientProcess ordinaryConsumer(Path folder, String nameServer, String topic, String group) {
        return new ClientProcess("consumer-" + group, folder, "consume", nameServer, topic, group, "30000");
    }

    /** A push consumer with the client of this release, which never refreshes its routes. */
    public static ClientProcess consumerWithFixedRoute(
            String release, Path folder, String nameServer, String topic, String group) {
        return new ClientProcess(release, "consumer-" + group, folder, "consume", nameServer, topic, group, "3600000");
    }

    /** A consumer in one of the driver's modes: {@code orderly} or {@code pop}; until {@link #finish}. */
    public static ClientProcess consumer(Path folder, String nameServer, String topic, String group, String mode) {
        return new ClientProcess("consumer-" + group, folder, "consume", nameServer, topic, group, "500", mode);
    }

    /** Reads all of a topic once; the lines it printed, and what it was doing if it did not come to an end. */
    public static List<String> read(Path folder, String nameServer, String topic) {
        return ClientErrands.run(folder, 60, "read", nameServer, topic, "40000");
    }

    /** The report so far. */
    public List<String> lines() {
        return process.lines();
    }

    /** The sends that it has reported so far. */
    public List<Send> sends() {
        return sends.get();
    }

    /** When a consumer first received each key, by the wall clock. */
    public Map<String, Long> receivedAtMs() {
        return Receptions.parse(lines()).firstAtMs();
    }

    /** Lets the client finish what it has begun and end. */
    public void finish() {
        process.endInput(30);
    }

    public ManagedProcess process() {
        return process;
    }

    @Override
    public void close() {
        process.close();
    }
}
