package io.mqcontroller.it.load;

import io.mqcontroller.it.client.DriverLauncher;
import io.mqcontroller.it.history.ConsumerKind;
import io.mqcontroller.it.process.Checkout;
import java.util.List;
import java.util.stream.Stream;

/**
 * Describes one client process of a {@link Load}, as a command of the client driver.
 *
 * @param arguments what follows the name server and the topic
 * @param consumers the consumer groups that it runs
 * @param release of RocketMQ's client
 */
public record Client(
        String command, List<String> arguments, List<ConsumerKind> consumers, String release, List<String> jvmOptions) {
    /** RocketMQ's default for {@code pollNameServerInterval}. */
    public static final long DEFAULT_ROUTE_REFRESH_MS = 30_000;

    /** Makes a producer try each send once, and find a new master soon: most tests measure the servers, not the client. */
    public static final String SINGLE_ATTEMPT =
            "retryTimesWhenSendFailed=0 retryTimesWhenSendAsyncFailed=0 pollNameServerInterval=100";

    private static final String BROKERS = "brokers";
    private static final List<String> TINY_JVM = List.of("-Xmx96m", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1");

    /** RocketMQ's producer with its own retries and timeout, so its outcomes are what an application sees. It pauses after each send. */
    public static Client producer(int rate, long routeRefreshMs) {
        return producer(rate).with("pollNameServerInterval", routeRefreshMs);
    }

    /** The same with RocketMQ's default for the route refresh. */
    public static Client producer(int rate) {
        return of("send", List.of()).with("rate", rate);
    }

    /** RocketMQ's producer with {@link #SINGLE_ATTEMPT}. */
    public static Client singleAttempt(int rate, int timeoutMs) {
        return of("send", List.of(SINGLE_ATTEMPT.split(" "))).with("rate", rate).with("sendMsgTimeout", timeoutMs);
    }

    /**
     * Sends raw requests to each broker at this rate, master or not, and waits for no response before the next. A frozen broker then finds
     * many sends waiting, and one clock sees two brokers that both acknowledge.
     */
    public static Client direct(int rate, int timeoutMs) {
        return producer(rate).with("sendMsgTimeout", timeoutMs).to(List.of());
    }

    /** Direct sends that wait longer than any broker waits for a slave, so that a late acknowledgement is seen. */
    public static Client direct() {
        return direct(100, 10_000);
    }

    /** Direct sends that wait longer than a master stays frozen, so that the outcome of those in its sockets is seen. */
    public static Client patientDirect() {
        return direct(100, 20_000);
    }

    /** A push consumer that starts at the first message, and finds a new master soon. */
    public static Client consumer(String group) {
        return consumer(group, ConsumerKind.PUSH, 100);
    }

    /** @param kind {@code PUSH}, {@code ORDERLY} or {@code POP} */
    public static Client consumer(String group, ConsumerKind kind, long routeRefreshMs) {
        return of("consume", List.of(group, Long.toString(routeRefreshMs), kind.name()), kind);
    }

    /** Many light clients on one thread. Half are producers that send every 10 s. Any instruction makes all refresh their routes. */
    public static Client crowd(int clients) {
        return of("crowd", List.of(Integer.toString(clients)))
                .ofRelease(Checkout.NEWEST_RELEASE)
                .inJvm(DriverLauncher.SMALL_JVM);
    }

    private static Client of(String command, List<String> arguments, ConsumerKind... consumers) {
        return new Client(command, arguments, List.of(consumers), Checkout.CLIENT_RELEASE, TINY_JVM);
    }

    /** Sets an option of a producer: one of the driver's {@code SendOptions}, or a property of RocketMQ's clients. */
    public Client with(String option, Object value) {
        return new Client(
                command,
                Stream.concat(arguments.stream(), Stream.of(option + "=" + value))
                        .toList(),
                consumers,
                release,
                jvmOptions);
    }

    /** Sets the addresses of a direct client. {@link Load#start(TestCluster, Client)} does so itself. */
    public Client to(List<String> brokers) {
        return with(BROKERS, String.join(",", brokers));
    }

    public Client ofRelease(String other) {
        return new Client(command, arguments, consumers, other, jvmOptions);
    }

    /** Replaces the JVM's options. */
    public Client inJvm(List<String> options) {
        return new Client(command, arguments, consumers, release, options);
    }

    boolean isDirect() {
        return arguments.stream().anyMatch(argument -> argument.startsWith(BROKERS + "="));
    }

    boolean sends() {
        return !command.equals("consume");
    }
}
