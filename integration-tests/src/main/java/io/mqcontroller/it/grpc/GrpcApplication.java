package io.mqcontroller.it.grpc;

import io.mqcontroller.it.history.Receptions;
import io.mqcontroller.it.history.Send;
import io.mqcontroller.it.process.ManagedProcess;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Runs a gRPC producer, a simple consumer and a push consumer on one topic, in a process of their own. */
public final class GrpcApplication implements AutoCloseable {
    public static final List<String> CONSUMERS = List.of("simple", "push");
    private static final String SEND_PAUSE_MS = "50";

    private final String title;
    private final ManagedProcess process;

    GrpcApplication(GrpcLibrary library, String proxy, String endpoints, String topic, TopicType type, Path folder) {
        title = library + ", " + proxy;
        Path home = folder.resolve("home-" + topic);
        List<String> command = new ArrayList<>(library.command(home));
        command.addAll(List.of(endpoints, topic, SEND_PAUSE_MS, type.name()));
        process = ManagedProcess.start(topic, folder, command, Map.of("HOME", home.toString()));
    }

    /** The sends that have ended since this time, after the client's own retries. */
    public List<Send> sendsSince(long wallMs) {
        return Send.parse(lines()).stream()
                .filter(send -> send.endMs() >= wallMs)
                .toList();
    }

    public List<Send> failedSince(long wallMs) {
        return sendsSince(wallMs).stream()
                .filter(send -> !send.isAcknowledged())
                .toList();
    }

    /** The keys of the messages. */
    public List<String> acknowledgedSince(long wallMs) {
        return sendsSince(wallMs).stream()
                .filter(Send::isAcknowledged)
                .map(Send::key)
                .toList();
    }

    public long longestPauseMsSince(long wallMs) {
        return Send.longestSilenceMs(sendsSince(0), wallMs);
    }

    /** The keys that one of the {@link #CONSUMERS} has received, with repetitions. */
    public List<String> receivedBy(String consumer) {
        return lines().stream()
                .filter(line -> line.startsWith("RECV ") && line.endsWith(" " + consumer))
                .map(line -> line.split(" ")[2])
                .toList();
    }

    public Receptions receptionsOf(String consumer) {
        return Receptions.parse(
                lines().stream().filter(line -> line.endsWith(" " + consumer)).toList());
    }

    public int repeatsOf(String consumer) {
        List<String> received = receivedBy(consumer);
        return received.size() - Set.copyOf(received).size();
    }

    public List<String> notReceivedBy(String consumer, List<String> keys) {
        Set<String> received = Set.copyOf(receivedBy(consumer));
        return keys.stream().filter(key -> !received.contains(key)).toList();
    }

    private List<String> lines() {
        if (!process.isRunning()) {
            throw new IllegalStateException(title + " has exited:\n" + process.tail(30));
        }
        return process.lines();
    }

    @Override
    public String toString() {
        return title;
    }

    @Override
    public void close() {
        process.close();
    }
}
