package io.mqcontroller.agent.kubernetes;

import com.alibaba.fastjson2.JSON;
import com.alibaba.fastjson2.JSONObject;
import io.mqcontroller.agent.core.replica.AgentListener;
import io.mqcontroller.agent.jobs.Job;
import io.mqcontroller.agent.jobs.JobKind;
import io.mqcontroller.agent.jobs.TaskQueue;
import io.mqcontroller.agent.kubernetes.KubernetesApi.Resource;
import io.mqcontroller.agent.runtime.AgentConfig;
import io.mqcontroller.agent.runtime.MovingAddress;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;

/**
 * Points a Service at this broker while it is master. The update is a compare-and-set that never lowers the EndpointSlice's epoch,
 * so a replaced master cannot take the Service back. No role switch waits for it.
 */
public final class MasterService implements MovingAddress {
    private static final int MAX_CONFLICTS = 5;
    private static final Claim NONE = new Claim(0, State.FAILED);

    private final KubernetesApi api;
    private final AgentConfig.Service service;
    private final String ownIp;
    private final Runnable registerAgain;
    private final AgentListener log;
    private final AtomicReference<Claim> claim = new AtomicReference<>(NONE);
    private final TaskQueue steps = new TaskQueue(JobKind.UPDATE_SERVICE);

    /** Empty while the cluster IP is not known. */
    private volatile Optional<ServiceAddress> address;

    /** Outlasts the claim, so that a late registration does not use the next master's port. */
    private volatile int lastEpoch = 1;

    private enum State {
        /** Counts as held: a client that fetched the Pod's address meanwhile would keep it for 30 s, and may not reach it. */
        PENDING,
        PUBLISHED,
        FAILED
    }

    private record Claim(int epoch, State state) {}

    /** @param registerAgain called when {@link #isHeld} or the address changes within an epoch */
    public MasterService(
            KubernetesApi api, AgentConfig.Service service, String ownIp, Runnable registerAgain, AgentListener log) {
        this.api = api;
        this.service = service;
        this.ownIp = ownIp;
        this.registerAgain = registerAgain;
        this.log = log;
        address = ServiceAddress.parse(service.address(), 1);
    }

    @Override
    public void start() {
        start(JobKind.UPDATE_SERVICE.periodMs());
    }

    void start(long periodMs) {
        steps.offer(this::warmUp);
        new Job(JobKind.UPDATE_SERVICE).repeatOn(steps, periodMs, periodMs, this::check);
    }

    /** Loads TLS and JSON, and reveals a missing permission, before a failover depends on them. */
    private void warmUp() {
        try {
            api.get(Resource.ENDPOINT_SLICE, service.name()).ifPresent(JSON::toJSONBytes);
            readAddress();
        } catch (IOException | RuntimeException e) {
            log.warn("masterService cannot be read: " + e.getMessage(), null);
        }
    }

    @Override
    public String address(int listenPort) {
        return address.map(known -> known.inEpoch(lastEpoch)).orElse("");
    }

    @Override
    public Optional<String> formerAddress() {
        return address.filter(known -> known.ports() > 2).map(known -> known.inEpoch(lastEpoch - 1));
    }

    @Override
    public boolean isHeld() {
        return claim.get().state() != State.FAILED && address.isPresent();
    }

    @Override
    public void take(int masterEpoch) {
        lastEpoch = masterEpoch;
        // Between consecutive epochs no other master can have taken the Service.
        Claim uninterrupted = new Claim(masterEpoch - 1, State.PUBLISHED);
        claim.updateAndGet(
                last -> new Claim(masterEpoch, last.equals(uninterrupted) ? State.PUBLISHED : State.PENDING));
        steps.offer(this::check);
    }

    /** The endpoint stays until the next master replaces it, and this broker forwards clients meanwhile. */
    @Override
    public void letGo() {
        claim.set(NONE);
    }

    @Override
    public List<String> letGoCommand() {
        return List.of();
    }

    private void check() {
        Claim before = claim.get();
        if (before.equals(NONE)) {
            standBy();
            return;
        }
        Optional<String> registered = heldAddress();
        Optional<String> problem = publish(before);
        Claim after = new Claim(before.epoch(), problem.isEmpty() ? State.PUBLISHED : State.FAILED);
        if (!after.equals(before) && claim.compareAndSet(before, after)) {
            problem.ifPresentOrElse(
                    text -> log.warn(
                            "event=master_service_failed this master registers under its own address until it can"
                                    + " update the Service " + service.name() + ": " + text,
                            null),
                    () -> log.info(
                            "event=master_service_updated " + address(0) + " leads here under epoch " + after.epoch()));
        }
        if (claim.get().equals(after) && !heldAddress().equals(registered)) {
            registerAgain.run();
        }
    }

    /**
     * Keeps a slave's connection to the API server open, and its address current. After a node loss, a promotion has little time for
     * a TLS handshake: a client that reconnects before the Service has moved reaches the lost Pod, and waits for another timeout.
     */
    private void standBy() {
        try {
            readAddress();
        } catch (IOException | RuntimeException ignored) {
            // A promotion tries again, and reports the failure.
        }
    }

    private Optional<String> heldAddress() {
        return isHeld() ? Optional.of(address(0)) : Optional.empty();
    }

    private void readAddress() throws IOException {
        try {
            address = api.get(Resource.SERVICE, service.name())
                    .flatMap(found -> ServiceAddress.of(found, service.address()));
        } catch (IOException e) {
            // With an advertised address, the permission to read the Service is optional.
            if (service.address().isEmpty()) {
                throw e;
            }
        }
        if (address.isEmpty()) {
            throw new IOException("it does not exist, or has no cluster IP");
        }
    }

    /** Returns why the Service does not lead here; empty if it does. */
    private Optional<String> publish(Claim own) {
        MasterEndpoint wanted = new MasterEndpoint(own.epoch(), ownIp);
        // The nodes keep routing to the last endpoint while the API server is down.
        boolean leadsHere = own.state() == State.PUBLISHED;
        try {
            if (own.state() != State.PENDING || address.isEmpty()) {
                readAddress();
            }
            for (int i = 0; i < MAX_CONFLICTS; i++) {
                Optional<JSONObject> slice = api.get(Resource.ENDPOINT_SLICE, service.name());
                if (slice.isEmpty()) {
                    return Optional.of("it has no EndpointSlice of the same name");
                }
                MasterEndpoint found = MasterEndpoint.of(slice.get());
                leadsHere = found.ip().equals(ownIp);
                if (found.epoch() > wanted.epoch()) {
                    return Optional.of("its EndpointSlice has the newer epoch " + found.epoch()
                            + "; if an earlier cluster left that behind, remove the annotation "
                            + MasterEndpoint.EPOCH_ANNOTATION);
                }
                if (found.equals(wanted)
                        || api.update(
                                Resource.ENDPOINT_SLICE,
                                service.name(),
                                wanted.writtenInto(slice.get(), System.getenv()))) {
                    return Optional.empty();
                }
            }
            return Optional.of("another writer keeps changing it");
        } catch (IOException | RuntimeException e) {
            return leadsHere && address.isPresent() ? Optional.empty() : Optional.of(String.valueOf(e.getMessage()));
        }
    }

    @Override
    public void close() {
        steps.shutdownNow();
    }
}
