package io.mqcontroller.it.load;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.mqcontroller.it.check.ConsumerOffsets;
import io.mqcontroller.it.client.ClientProcess;
import io.mqcontroller.it.client.ParsedOutput;
import io.mqcontroller.it.fault.Report;
import io.mqcontroller.it.history.Send;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A producer and a consumer as applications have them, which go on whatever happens to the servers, and what became of the messages. */
public final class Traffic implements AutoCloseable {
    private static final int PER_SECOND = 50;

    private final ClientProcess producer;
    private final ClientProcess consumer;
    private final ParsedOutput<String> received;

    public Traffic(Path folder, String nameServers, String topic) {
        this(folder, nameServers, topic, PER_SECOND);
    }

    public Traffic(Path folder, String nameServers, String topic, int perSecond) {
        consumer = ClientProcess.consumer(folder, nameServers, topic, "reader-of-" + topic);
        received = new ParsedOutput<>(consumer::lines, Traffic::receivedKeys);
        producer = ClientProcess.ordinaryProducer(folder, nameServers, topic, topic, perSecond, 1_000);
    }

    public List<Send> sends() {
        return producer.sends();
    }

    public long acknowledged() {
        return sends().stream().filter(Send::isAcknowledged).count();
    }

    /** Whether producers have noticed that nobody takes writes. */
    public boolean isRefused() {
        List<Send> sends = sends();
        return !sends.isEmpty() && !sends.get(sends.size() - 1).isAcknowledged();
    }

    private List<String> received() {
        return received.get();
    }

    private static List<String> receivedKeys(List<String> lines) {
        return lines.stream()
                .filter(line -> line.startsWith("RECV "))
                .map(line -> line.split(" ")[2])
                .toList();
    }

    /** What was acknowledged and has not been consumed yet. */
    public Set<String> missing() {
        return unconsumed().map(Send::key).collect(Collectors.toSet());
    }

    /** The same of what one group has acknowledged. */
    public List<Send> missingFrom(String group) {
        return unconsumed().filter(send -> send.detail().endsWith(" " + group)).toList();
    }

    private Stream<Send> unconsumed() {
        List<Send> sends = sends();
        Set<String> received = new HashSet<>(received());
        return sends.stream().filter(send -> send.isAcknowledged() && !received.contains(send.key()));
    }

    /** By how much the consumer was put back at most, by one of these groups. */
    public long longestStepBackMs(Set<String> groups) {
        return ConsumerOffsets.longestStepBackMs(consumer.lines(), groups);
    }

    public void stopSending() {
        producer.finish();
    }

    /** A line for the table of ways in; all has been sent, and the consumer had its time. */
    public void assertNothingLost(String way) {
        List<String> received = received();
        int repeated = received.size() - new HashSet<>(received).size();
        long failed = sends().size() - acknowledged();
        Set<String> missing = missing();
        Report.line("%s: %d acknowledged, %d lost, %d consumed twice, %d sends failed, longest silence %d ms"
                .formatted(way, acknowledged(), missing.size(), repeated, failed, Send.longestSilenceMs(sends(), 0)));
        assertEquals(Set.of(), missing);
    }

    @Override
    public void close() {
        producer.close();
        consumer.close();
    }
}
