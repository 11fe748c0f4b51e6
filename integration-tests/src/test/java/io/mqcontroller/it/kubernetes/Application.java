package io.mqcontroller.it.kubernetes;

import static io.mqcontroller.it.kubernetes.HelmRelease.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mqcontroller.it.check.NothingAcknowledgedIsLost;
import io.mqcontroller.it.history.Send;
import io.mqcontroller.it.history.Stored;
import io.mqcontroller.it.process.ManagedProcess;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Runs a producer and a push consumer with RocketMQ's default timeouts, retries and route refresh, on the topic of its host's name. */
final class Application implements AutoCloseable {
    private static final int SENDS_PER_SECOND = 25;
    private static final int DEFAULT_ROUTE_REFRESH_MS = 30_000;

    private final ClientHost host;
    private final String target;
    private final ManagedProcess producer;
    private final ManagedProcess consumer;

    Application(ClientHost host, String nameServer) {
        this.host = host;
        target = nameServer + " " + host.name();
        producer =
                host.client("produce-ordinarily " + target + " m " + SENDS_PER_SECOND + " " + DEFAULT_ROUTE_REFRESH_MS);
        consumer = host.client("consume " + target + " " + host.name() + " " + DEFAULT_ROUTE_REFRESH_MS);
    }

    /** Waits until new sends are acknowledged, and the consumer has received every acknowledged message. */
    void awaitProgress() {
        long nowMs = System.currentTimeMillis();
        await("the producer sends")
                .untilAsserted(() -> assertTrue(
                        sendsSince(nowMs).stream().filter(Send::isAcknowledged).count() >= SENDS_PER_SECOND,
                        () -> producer.tail(10)));
        List<Send> sends = sendsSince(0);
        await("the consumer receives every acknowledged message").untilAsserted(() -> {
            Map<String, Long> received = receivedAtMs();
            assertEquals(
                    List.of(),
                    sends.stream()
                            .filter(send -> send.isAcknowledged() && !received.containsKey(send.key()))
                            .limit(5)
                            .toList(),
                    () -> consumer.tail(10));
        });
    }

    /** The running consumer may have received a message before it was lost, so a new one reads all queues. */
    void assertNothingLost() {
        List<Send> sends = sendsSince(0);
        try (ManagedProcess reader = host.client("read " + target + " 120000")) {
            reader.awaitExit(Shell.TIMEOUT_SECONDS);
            List<Stored> stored = Stored.parse(reader.lines());
            assertEquals(List.of(), NothingAcknowledgedIsLost.lost(sends, stored));
            assertEquals(List.of(), NothingAcknowledgedIsLost.unevenOffsets(stored));
        }
    }

    List<Send> failedSince(long wallMs) {
        return sendsSince(wallMs).stream()
                .filter(send -> !send.isAcknowledged())
                .toList();
    }

    String figuresSince(long wallMs) {
        Map<String, Long> received = receivedAtMs();
        long delayMs = sendsSince(wallMs).stream()
                .filter(send -> send.isAcknowledged() && received.containsKey(send.key()))
                .mapToLong(send -> received.get(send.key()) - send.endMs())
                .max()
                .orElse(0);
        return "client=%s pause=%dms failed=%d/%d consumerDelay=%dms"
                .formatted(
                        host.name(),
                        Send.longestSilenceMs(sendsSince(0), wallMs),
                        failedSince(wallMs).size(),
                        sendsSince(wallMs).size(),
                        delayMs);
    }

    private List<Send> sendsSince(long wallMs) {
        return Send.parse(producer.lines()).stream()
                .filter(send -> send.endMs() >= wallMs)
                .toList();
    }

    private Map<String, Long> receivedAtMs() {
        return consumer.lines().stream()
                .filter(line -> line.startsWith("RECV "))
                .map(line -> line.split(" "))
                .collect(Collectors.toMap(field -> field[2], field -> Long.parseLong(field[1]), Math::min));
    }

    /** Killing kubectl would leave a client running in its Pod. */
    @Override
    public void close() {
        producer.endInput(60);
        consumer.endInput(60);
    }
}
