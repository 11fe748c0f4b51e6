package io.mqcontroller.agent.truncated;

import io.mqcontroller.agent.core.replica.AgentListener;
import io.mqcontroller.agent.jobs.Job;
import io.mqcontroller.agent.jobs.JobKind;
import io.mqcontroller.agent.jobs.TaskQueue;
import io.mqcontroller.agent.runtime.TruncationHandler;
import io.mqcontroller.proto.controller.DurabilitySettings;
import io.mqcontroller.proto.controller.TruncationAction;
import io.mqcontroller.proto.controller.TruncationReport;
import io.mqcontroller.proto.controller.TruncationRequest;
import io.mqcontroller.proto.controller.TruncationResponse;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.IntSupplier;
import java.util.function.IntToLongFunction;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** Runs all work on a store's saved tails in order, and publishes their state to the other threads. */
public final class TruncationService implements TruncationHandler, AutoCloseable {
    private static final int MAX_WAITING_REQUESTS = 8;

    private final Host host;
    private final SavedTails tails;
    private final AutomaticResend automatic;
    private final Semaphore requests = new Semaphore(MAX_WAITING_REQUESTS);
    private final TaskQueue work = new TaskQueue(JobKind.PROCESS_TRUNCATED);
    private volatile TruncationReport report = TruncationReport.getDefaultInstance();
    private volatile Set<String> disposable = Set.of();
    private volatile List<String> lostTails = List.of();
    private int countedEpoch;
    private String lastFailure = "";

    /**
     * The broker around the service.
     *
     * @param folder holds a directory for each saved tail
     * @param alignedEpoch the masterEpoch under which the replica leads, or replicates after its truncation; 0: none
     */
    public record Host(
            Path folder,
            ResendTarget master,
            IntToLongFunction delayMsOfLevel,
            IntSupplier alignedEpoch,
            Supplier<DurabilitySettings> settings,
            Function<TruncationRequest, TruncationResponse> rebuild,
            AgentListener log) {}

    public TruncationService(Host host) {
        this.host = host;
        tails = new SavedTails(host.folder(), host.master(), host.delayMsOfLevel(), host.log());
        automatic = new AutomaticResend(tails, host.log());
    }

    public void start() {
        new Job(JobKind.PROCESS_TRUNCATED).repeatOn(work, 0, JobKind.PROCESS_TRUNCATED.periodMs(), this::poll);
    }

    /** Whether the tail in this directory is known to be harmless, resent or dismissed. Any thread. */
    public boolean isDisposable(Path directory) {
        String id = directory.getFileName().toString();
        return disposable.contains(id) && !lostTails.contains(id);
    }

    @Override
    public TruncationReport report() {
        return report;
    }

    @Override
    public void onLostTails(List<String> ids) {
        lostTails = List.copyOf(ids);
    }

    @Override
    public void handle(TruncationRequest request, Consumer<TruncationResponse> respond) {
        if (request.getAction() != TruncationAction.TRUNCATION_ACTION_LIST
                && !request.getCallerAuthenticated()
                && host.settings().get().getAclEnabled()) {
            respond.accept(
                    error("this broker enforces ACLs, so only an authenticated administrator may access its messages;"
                            + " enable authentication on the controllers, and give mqctl credentials"));
        } else if (!requests.tryAcquire()) {
            respond.accept(error("the broker is busy with other requests for truncated messages; try again"));
        } else {
            try {
                work.execute(() -> respond.accept(serve(request)));
            } catch (RejectedExecutionException closed) {
                requests.release();
                respond.accept(stopping());
            }
        }
    }

    private TruncationResponse serve(TruncationRequest request) {
        try {
            return request.getAction() == TruncationAction.TRUNCATION_ACTION_REBUILD
                    ? host.rebuild().apply(request)
                    : tails.serve(request);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return stopping();
        } catch (RuntimeException e) {
            onFailure(e);
            return error("the request failed with " + e + "; see the broker's log");
        } finally {
            publish();
            requests.release();
        }
    }

    private void poll() {
        try {
            // Before the directories are listed: a tail is saved before replication under a new epoch begins.
            int epoch = host.alignedEpoch().getAsInt();
            count(epoch);
            if (epoch > 0 && host.settings().get().getResendTruncated()) {
                automatic.step(TimeUnit.NANOSECONDS.toMillis(System.nanoTime()));
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (RuntimeException e) {
            onFailure(e);
        }
    }

    private void count(int epoch) {
        try {
            tails.refresh();
            countedEpoch = Math.max(countedEpoch, epoch);
            tails.markLost(lostTails);
        } catch (IOException e) {
            onFailure(e);
        }
        publish();
    }

    private void publish() {
        disposable = tails.all().stream()
                .filter(tail -> !tail.isOpenLoss())
                .map(SavedTail::id)
                .collect(Collectors.toUnmodifiableSet());
        report = tails.report().setCountedEpoch(countedEpoch).build();
    }

    private void onFailure(Exception e) {
        if (!lastFailure.equals(e.toString())) {
            lastFailure = e.toString();
            host.log().warn("cannot process the truncated messages in " + host.folder(), e);
        }
    }

    private static TruncationResponse stopping() {
        return error("the broker is stopping; try again after its restart");
    }

    private static TruncationResponse error(String text) {
        return TruncationResponse.newBuilder().setError(text).build();
    }

    @Override
    public void close() {
        work.shutdownNow();
    }

    /** Waits for the step that {@link #close} has left running, because it may write to the store. */
    public void awaitClosed(long timeoutMs) {
        work.awaitTermination(timeoutMs, TimeUnit.MILLISECONDS);
    }
}
