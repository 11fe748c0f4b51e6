package io.mqcontroller.it.client;

import io.mqcontroller.it.broker.Broker;
import io.mqcontroller.it.history.Send;
import io.mqcontroller.it.process.Checkout;
import io.mqcontroller.it.process.ManagedProcess;
import io.mqcontroller.it.process.Patience;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.awaitility.Awaitility;
import org.jspecify.annotations.NullMarked;

/** Runs the client driver's crowd on a topic of its own. Each of its producers sends every 10 s. */
@NullMarked
public final class ClientCrowd implements AutoCloseable {

    private static final String TOPIC = "crowd";

    /** Gives each crowd on a cluster its own log. */
    private static final AtomicInteger STARTS = new AtomicInteger();

    private final ManagedProcess process;
    private final ParsedOutput<Send> sends;
    private final ParsedOutput<String> confirmations;

    private ClientCrowd(ManagedProcess process) {
        this.process = process;
        sends = new ParsedOutput<>(process::lines, Send::parse);
        confirmations = new ParsedOutput<>(
                process::lines, lines -> lines.stream().filter("READY"::equals).toList());
    }

    /** Returns when all clients have started. */
    public static ClientCrowd start(DriverLauncher driver, List<Broker> brokers, int clients) {
        driver.createTopic(TOPIC, brokers);
        ClientCrowd crowd = new ClientCrowd(driver.start(
                "crowd-" + STARTS.incrementAndGet(),
                Checkout.NEWEST_RELEASE,
                DriverLauncher.SMALL_JVM,
                "crowd",
                TOPIC,
                List.of(Integer.toString(clients))));
        crowd.awaitConfirmations(1);
        return crowd;
    }

    /** The completed sends, in the order of their completion. */
    public List<Send> sends() {
        return sends.get();
    }

    /** Makes 200 clients a second refresh their routes, until all have. */
    public void refreshRoutes() {
        int before = confirmations.get().size();
        process.input("refresh");
        awaitConfirmations(before + 1);
    }

    private void awaitConfirmations(int count) {
        Awaitility.await("the crowd has its routes")
                .atMost(Patience.of(120))
                .pollInSameThread()
                .failFast("the crowd's process has exited", () -> !process.isRunning())
                .until(() -> confirmations.get().size() >= count);
    }

    @Override
    public void close() {
        process.close();
    }
}
