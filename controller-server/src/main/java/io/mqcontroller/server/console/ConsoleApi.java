package io.mqcontroller.server.console;

import io.mqcontroller.controller.api.ControllerView;
import io.mqcontroller.proto.controller.ChartSamples;
import io.mqcontroller.proto.controller.ConsoleRequest;
import io.mqcontroller.proto.controller.MemberRequest;
import io.mqcontroller.proto.controller.MemberResponse;
import io.mqcontroller.server.members.LeaderCalls;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Answers the console's API from what this controller knows, for its own page and for those of its followers. Every controller runs it,
 * also one without an HTTP port, because it may become the leader. Without an open page it only records the charts.
 */
@NullMarked
public final class ConsoleApi implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(ConsoleApi.class);
    private static final long SAMPLE_INTERVAL_MS = 2_000;

    /** A change of leader leaves a gap of at most this many samples in the charts. */
    private static final int SAMPLES_PER_FETCH = 5;

    private static final int MAX_PENDING = 64;

    private final ConsoleSources sources;
    private final ScheduledExecutorService thread = Executors.newSingleThreadScheduledExecutor(
            Thread.ofPlatform().name("console").daemon().factory());
    private final Semaphore pending = new Semaphore(MAX_PENDING);
    private final ClusterCharts charts = new ClusterCharts();
    private final LagHistory lags = new LagHistory();
    private final SendHistory sends = new SendHistory(ClusterCharts.CAPACITY);
    private final StateFeed feed;
    private final GroupPage groups;
    private final Actions actions;
    private long samples;

    public ConsoleApi(ConsoleSources sources) {
        this.sources = sources;
        feed = new StateFeed(sources, charts, lags);
        groups = new GroupPage(sources, lags, sends, thread);
        actions = new Actions(sources, thread);
        thread.scheduleWithFixedDelay(this::sample, 0, SAMPLE_INTERVAL_MS, TimeUnit.MILLISECONDS);
    }

    ConsoleSources sources() {
        return sources;
    }

    /** Serves a follower, which has authenticated and authorized the browser. Any thread. */
    public CompletionStage<MemberResponse> serve(MemberRequest request) {
        MemberResponse.Builder response = MemberResponse.newBuilder();
        ConsoleRequest call = request.getConsole();
        Optional<Route> route = Route.at(call.getRoute());
        if (route.isPresent()) {
            return onThread(
                    () -> answer(route.get(), call),
                    answer -> response.setConsole(answer.toMessage()).build(),
                    response::build);
        } else if (request.hasSamplesAfterWallMs()) {
            return onThread(
                    () -> CompletableFuture.completedFuture(charts.after(request.getSamplesAfterWallMs())),
                    newer -> response.setSamples(ChartSamples.newBuilder().addAllSamples(newer))
                            .build(),
                    response::build);
        }
        return CompletableFuture.completedFuture(response.build());
    }

    /**
     * Begins some work on the console's thread, and also finishes it there. Any thread.
     *
     * @param ifBusy gives the result if too much work is pending; then none of it has been done
     */
    <T, R> CompletionStage<R> onThread(Supplier<CompletionStage<T>> begin, Function<T, R> finish, Supplier<R> ifBusy) {
        if (!pending.tryAcquire()) {
            return CompletableFuture.completedFuture(ifBusy.get());
        }
        return CompletableFuture.completedFuture(begin)
                .thenComposeAsync(Supplier::get, thread)
                .thenApplyAsync(finish, thread)
                .whenComplete((_, _) -> pending.release());
    }

    /** For the few tasks of the HTTP side that take a while. */
    ScheduledExecutorService thread() {
        return thread;
    }

    /** On the console's thread. */
    CompletionStage<ApiResponse> answer(Route route, ConsoleRequest call) {
        Map<String, String> parameters = call.getParametersMap();
        ActionTarget target = ActionTarget.of(parameters);
        String author = call.getAuthor();
        return switch (route) {
            case STATE -> CompletableFuture.completedFuture(feed.since(parameters.getOrDefault("after", "")));
            case GROUP -> {
                feed.follow(sources.view().get());
                yield groups.of(target);
            }
            case PLACES -> Places.answer(sources, parameters, thread);
            case DRAIN_FORECAST -> actions.forecastDrain(target);
            case SWITCH_OVER -> actions.switchOver(target, author);
            case ELECT -> actions.elect(target, author);
            case DRAIN -> actions.drain(target, parameters, author);
            case UNDRAIN -> actions.undrain(target, author);
            case PAUSE -> actions.pause(target, parameters, author);
            case RESUME -> actions.resume(target, author);
        };
    }

    private void sample() {
        try {
            ControllerView view = sources.view().get();
            long nowWallMs = System.currentTimeMillis();
            feed.follow(view);
            charts.add(view, nowWallMs);
            sends.add(view.recentSends(), nowWallMs);
            if (++samples % SAMPLES_PER_FETCH == 0) {
                fetchSamples();
            }
        } catch (RuntimeException e) {
            LOG.warn("event=console_failed", e);
        }
    }

    /** Copies the leader's samples, so that the charts survive a change of leader. */
    private void fetchSamples() {
        MemberRequest request = MemberRequest.newBuilder()
                .setSamplesAfterWallMs(charts.lastKnownWallMs())
                .build();
        sources.leader()
                .call(request, SAMPLE_INTERVAL_MS)
                .thenAcceptAsync(
                        outcome -> {
                            if (outcome instanceof LeaderCalls.Answered(var _, MemberResponse response)) {
                                response.getSamples().getSamplesList().forEach(charts::add);
                            }
                        },
                        thread);
    }

    /** Ends the console's thread. Later requests get no answer, so the ports are closed first. */
    @Override
    public void close() {
        thread.shutdownNow();
    }
}
