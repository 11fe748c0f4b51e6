package io.mqcontroller.it.driver.send;

import io.mqcontroller.it.driver.report.CommandReport;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.apache.rocketmq.remoting.netty.NettyClientConfig;
import org.apache.rocketmq.remoting.netty.NettyRemotingClient;
import org.jspecify.annotations.NullMarked;

/**
 * {@code send NAMESRV TOPIC [NAME=VALUE...]}: sends numbered messages, with a default producer unless {@link SendOptions} say otherwise.
 * A send that finds all callers busy is not made, and is reported as {@code BUSY time}.
 *
 * <p>The input line {@code RATE n} changes the rate. {@code REFRESH ms} and {@code PREFER host} go to {@link ClientWatch}.
 */
@NullMarked
public final class SendCommand {
    private static final long POLL_NANOS = TimeUnit.MILLISECONDS.toNanos(20);

    private final SendOptions options;
    private final AtomicInteger inFlight = new AtomicInteger();
    private volatile int rate;
    private volatile boolean running = true;

    private SendCommand(SendOptions options) {
        this.options = options;
        rate = options.rate();
    }

    public static void run(String[] args) throws Exception {
        String topic = args[1];
        SendOptions options = SendOptions.parse(topic, List.of(args).subList(2, args.length));
        SendCommand command = new SendCommand(options);
        if (options.brokers().isEmpty()) {
            ProducerSender producer = new ProducerSender(args[0], topic, options);
            producer.start();
            command.run(List.of(producer), producer::watch, Long.MAX_VALUE);
            producer.shutdown();
        } else {
            NettyRemotingClient client = new NettyRemotingClient(new NettyClientConfig());
            client.start();
            List<DirectSender> senders = IntStream.range(0, options.brokers().size())
                    .mapToObj(broker -> new DirectSender(client, topic, options, broker))
                    .toList();
            command.run(
                    senders,
                    () -> {
                        throw new IllegalArgumentException("direct sends have no routes");
                    },
                    options.timeoutMs());
            client.shutdown();
        }
    }

    /** Each sender has its own thread, so a connection that cannot be made delays no other. */
    private void run(List<? extends Sender> senders, Supplier<ClientWatch> watch, long lastOutcomeWithinMs)
            throws IOException, InterruptedException {
        List<Thread> threads = senders.stream()
                .map(sender -> new Thread(
                        options.callers() > 0 ? () -> sendAtFixedRate(sender) : () -> sendWithPauses(sender), "sender"))
                .toList();
        threads.forEach(Thread::start);
        CommandReport.line("READY");
        if (options.count() == 0) {
            followInput(watch);
            running = false;
        }
        for (Thread thread : threads) {
            thread.join();
        }
        long endedNanos = System.nanoTime();
        while (inFlight.get() > 0
                && TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - endedNanos) < lastOutcomeWithinMs) {
            LockSupport.parkNanos(POLL_NANOS);
        }
    }

    private void followInput(Supplier<ClientWatch> watch) throws IOException {
        BufferedReader input = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
        for (String line = input.readLine(); line != null; line = input.readLine()) {
            String[] words = line.split(" ");
            switch (words[0]) {
                case "RATE" -> rate = Integer.parseInt(words[1]);
                case "REFRESH" -> watch.get().refresh(Long.parseLong(words[1]));
                case "PREFER" -> watch.get().preferNameServer(words[1]);
                default -> throw new IllegalArgumentException("expected RATE, REFRESH or PREFER, not " + line);
            }
        }
    }

    private boolean continuesWith(int number) {
        return running && (options.count() == 0 || number < options.count());
    }

    private void sendWithPauses(Sender sender) {
        for (int number = 0; continuesWith(number); sleepUntil(System.nanoTime() + 1_000_000_000L / rate)) {
            if (!sender.isResting()) {
                sender.send(number++, begin());
            }
        }
    }

    private void sendAtFixedRate(Sender sender) {
        ExecutorService threads = Executors.newCachedThreadPool();
        Semaphore idleCallers = new Semaphore(options.callers());
        int next = 0;
        for (long dueNanos = System.nanoTime(); continuesWith(next); dueNanos += 1_000_000_000L / rate) {
            sleepUntil(dueNanos);
            if (idleCallers.tryAcquire()) {
                int number = next++;
                Consumer<String> outcome = begin();
                threads.execute(() -> {
                    sender.send(number, outcome);
                    idleCallers.release();
                });
            } else {
                CommandReport.line("BUSY " + System.currentTimeMillis());
            }
        }
        threads.shutdown();
    }

    /** Starts the clock of a send, and returns what reports its outcome. */
    private Consumer<String> begin() {
        long startMs = System.currentTimeMillis();
        inFlight.incrementAndGet();
        return outcome -> {
            CommandReport.send(startMs, outcome);
            inFlight.decrementAndGet();
        };
    }

    private static void sleepUntil(long dueNanos) {
        while (dueNanos - System.nanoTime() > 0) {
            LockSupport.parkNanos(dueNanos - System.nanoTime());
        }
    }
}
