package io.mqcontroller.it.scenario.performance;

import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.management.ThreadMXBean;
import com.sun.tools.attach.AttachNotSupportedException;
import com.sun.tools.attach.VirtualMachine;
import io.mqcontroller.it.broker.Broker;
import io.mqcontroller.it.cluster.TestCluster;
import io.mqcontroller.it.fault.Report;
import io.mqcontroller.it.fixtures.ApplicationClient;
import io.mqcontroller.it.fixtures.ClusterScenario;
import io.mqcontroller.it.remoting.RemotingClient;
import io.mqcontroller.it.remoting.RemotingFrame;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import javax.management.remote.JMXConnector;
import javax.management.remote.JMXConnectorFactory;
import javax.management.remote.JMXServiceURL;
import javax.net.ssl.SSLHandshakeException;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.SSLSocketFactory;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

/** Bounds the work of a healthy group by counts, which do not depend on the machine's speed. Each bound is about a quarter above its measurement. */
@NullMarked
class SteadyCostIT extends ClusterScenario {
    private static final long MASTERS_BYTES_PER_SEND = 22_000;
    private static final long SLAVES_BYTES_PER_SEND = 7_600;
    private static final long REQUESTS_PER_IDLE_SECOND = 19;

    /** An unmodified broker has about 2,000. */
    private static final long WAKE_UPS_PER_IDLE_SECOND = 500;

    private static final int SENDS = 20_000;
    private static final int IN_FLIGHT = 50;
    private static final int IDLE_SECONDS = 7;
    private static final Pattern COUNT = Pattern.compile("[{ ]\\d+:(\\d+)[,}]");
    private static final Pattern WAKE_UPS = Pattern.compile("\\nvoluntary_ctxt_switches:\\s+(\\d+)");
    private static final Duration WAKE_UP_INTERVAL = Duration.ofSeconds(3);

    SteadyCostIT() {
        super(TestCluster.of("steady-cost")
                .recommended()
                .longTimeouts()
                .controllers(1)
                .brokers(2));
    }

    @Override
    protected void beforeFirstStart() {
        cluster.brokers().forEach(broker -> broker.addJvmOption("-Djava.rmi.server.hostname=127.0.0.1"));
    }

    @Test
    void aSendAllocatesLittle() throws Exception {
        Broker master = cluster.master();
        Broker slave = cluster.brokers().get(1 - cluster.brokers().indexOf(master));
        cluster.await(
                "the master takes sends",
                60,
                () -> new ApplicationClient("127.0.0.1", "", "")
                                .send(master, "first")
                                .code()
                        == 0);
        makeCertificate(master);
        makeCertificate(slave);
        Map<Long, Long> mastersBefore = allocatedBytes(master);
        Map<Long, Long> slavesBefore = allocatedBytes(slave);

        send(master);

        assertAll(
                () -> assertAtMost(
                        MASTERS_BYTES_PER_SEND,
                        allocatedSince(mastersBefore, master) / SENDS,
                        "the master's bytes per send"),
                () -> assertAtMost(
                        SLAVES_BYTES_PER_SEND,
                        allocatedSince(slavesBefore, slave) / SENDS,
                        "the slave's bytes per send"));
    }

    @Test
    void anIdleSlaveSendsFewRequests() {
        Broker master = cluster.master();
        int before = requestsBySecond(master).size();

        List<Long> seconds = cluster.await(
                "the master logs its traffic",
                60,
                () -> requestsBySecond(master),
                all -> all.size() >= before + IDLE_SECONDS);

        long median = seconds.stream().skip(before).sorted().toList().get(IDLE_SECONDS / 2);
        assertAtMost(REQUESTS_PER_IDLE_SECOND, median, "requests per idle second");
    }

    /** A busy machine only lowers the count. The start's work may still raise it, so the test waits for one quiet interval. */
    @Test
    void anIdleBrokerWakesRarely() {
        for (Broker broker : cluster.brokers()) {
            long wakeUps = cluster.await(
                    "an idle broker has at most " + WAKE_UPS_PER_IDLE_SECOND + " wake-ups a second",
                    120,
                    () -> wakeUpsPerSecond(broker),
                    measured -> measured <= WAKE_UPS_PER_IDLE_SECOND);
            assertAtMost(WAKE_UPS_PER_IDLE_SECOND, wakeUps, "wake-ups per idle second");
        }
    }

    private static long wakeUpsPerSecond(Broker broker) throws IOException, InterruptedException {
        long beganNanos = System.nanoTime();
        Map<Path, Long> before = wakeUpsByThread(broker);
        Thread.sleep(WAKE_UP_INTERVAL);
        long wakeUps = wakeUpsByThread(broker).entrySet().stream()
                .mapToLong(thread -> thread.getValue() - before.getOrDefault(thread.getKey(), 0L))
                .sum();
        return wakeUps * TimeUnit.SECONDS.toNanos(1) / (System.nanoTime() - beganNanos);
    }

    private static Map<Path, Long> wakeUpsByThread(Broker broker) throws IOException {
        Map<Path, Long> counts = new HashMap<>();
        try (DirectoryStream<Path> threads = Files.newDirectoryStream(
                Path.of("/proc", Long.toString(broker.process().pid()), "task"))) {
            for (Path thread : threads) {
                try {
                    WAKE_UPS.matcher(Files.readString(thread.resolve("status")))
                            .results()
                            .forEach(count -> counts.put(thread, Long.parseLong(count.group(1))));
                } catch (IOException ended) {
                    counts.remove(thread);
                }
            }
        }
        return counts;
    }

    /** A broker does that once, some seconds after its start, and allocates as much for it as for 5,000 sends. */
    private static void makeCertificate(Broker broker) throws IOException {
        try (SSLSocket socket = (SSLSocket) SSLSocketFactory.getDefault().createSocket("127.0.0.1", broker.port())) {
            assertThrows(SSLHandshakeException.class, socket::startHandshake, "it is self-signed");
        }
    }

    private static void send(Broker master) throws IOException {
        String body = "x".repeat(1_024);
        try (RemotingClient client = new RemotingClient(master.address()).writing(RemotingFrame.HeaderType.BINARY)) {
            for (int sent = 0; sent < SENDS; sent += IN_FLIGHT) {
                for (int i = 0; i < IN_FLIGHT; i++) {
                    client.send(ApplicationClient.SEND_MESSAGE, ApplicationClient.SEND_FIELDS, body);
                }
                for (int i = 0; i < IN_FLIGHT; i++) {
                    RemotingFrame response = client.next(30_000);
                    assertEquals(0, response.code(), response::remark);
                }
            }
        }
    }

    private static long allocatedSince(Map<Long, Long> before, Broker broker)
            throws IOException, AttachNotSupportedException {
        return allocatedBytes(broker).entrySet().stream()
                .mapToLong(thread -> Math.max(0, thread.getValue() - before.getOrDefault(thread.getKey(), 0L)))
                .sum();
    }

    /** By thread, because one that exits takes its count with it. */
    @SuppressWarnings("BanJNDI") // The address comes from the test's own broker.
    private static Map<Long, Long> allocatedBytes(Broker broker) throws IOException, AttachNotSupportedException {
        VirtualMachine jvm =
                VirtualMachine.attach(Long.toString(broker.process().pid()));
        try (JMXConnector jmx = JMXConnectorFactory.connect(new JMXServiceURL(jvm.startLocalManagementAgent()))) {
            ThreadMXBean threads =
                    ManagementFactory.getPlatformMXBean(jmx.getMBeanServerConnection(), ThreadMXBean.class);
            long[] ids = threads.getAllThreadIds();
            long[] bytes = threads.getThreadAllocatedBytes(ids);
            return IntStream.range(0, ids.length).boxed().collect(Collectors.toMap(i -> ids[i], i -> bytes[i]));
        } finally {
            jvm.detach();
        }
    }

    /** RocketMQ logs a line for each second in which a port has received requests. */
    private static List<Long> requestsBySecond(Broker broker) {
        return broker.logLines().stream()
                .filter(line -> line.contains("Port: " + broker.port() + ", RequestCode Distribution"))
                .map(line -> COUNT.matcher(line)
                        .results()
                        .mapToLong(count -> Long.parseLong(count.group(1)))
                        .sum())
                .toList();
    }

    private static void assertAtMost(long bound, long measured, String what) {
        Report.line(what + ": " + measured);
        assertTrue(measured > 0 && measured <= bound, what + ": " + measured + ", expected 1 to " + bound);
    }
}
