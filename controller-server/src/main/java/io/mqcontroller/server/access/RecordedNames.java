package io.mqcontroller.server.access;

import io.mqcontroller.controller.decide.HostRules;
import io.mqcontroller.controller.state.ClusterMetadata;
import io.mqcontroller.shared.net.AddressRanges;
import io.mqcontroller.shared.net.Addresses;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;

/**
 * Resolves the names under which replicas are recorded that have not connected since admissions began, so that they are admitted at
 * those hosts, and the names of unmodified brokers, to which roles are sent. It has a thread of its own, because the name service may hang.
 */
@NullMarked
public final class RecordedNames implements AutoCloseable {
    private static final long PERIOD_MS = 3_000;
    private static final int MAX_NAMES = 10_000;

    private final Supplier<ClusterMetadata> metadata;
    private final TrustedHosts.Resolver resolver;
    private final Consumer<Map<String, List<String>>> listener;
    private final ScheduledExecutorService thread = Executors.newSingleThreadScheduledExecutor(
            Thread.ofPlatform().name("recorded-names").daemon().factory());
    private Map<String, List<String>> resolved = Map.of();

    /** @param listener is told the addresses of all names whenever they change */
    public RecordedNames(
            Supplier<ClusterMetadata> metadata,
            TrustedHosts.Resolver resolver,
            Consumer<Map<String, List<String>>> listener) {
        this.metadata = metadata;
        this.resolver = resolver;
        this.listener = listener;
    }

    public void start() {
        var _ = thread.scheduleWithFixedDelay(this::lookUp, 0, PERIOD_MS, TimeUnit.MILLISECONDS);
    }

    void lookUp() {
        Map<String, List<String>> found = new HashMap<>();
        metadata.get()
                .groups()
                .forEach((key, group) -> group.replicas().values().stream()
                        .filter(replica -> replica.binding().hosts().isEmpty() || !replica.agent())
                        .map(replica -> Addresses.host(replica.address()))
                        .filter(host -> HostRules.needsLookUp(host) && found.size() < MAX_NAMES)
                        .forEach(host -> found.computeIfAbsent(host, this::addressesOf)));
        if (!found.equals(resolved)) {
            resolved = found;
            listener.accept(found);
        }
    }

    /** A name that no longer resolves has no host: its last address may have passed to another machine. */
    private List<String> addressesOf(String name) {
        try {
            return resolver.addressesOf(name).stream()
                    .map(AddressRanges::spell)
                    .sorted()
                    .toList();
        } catch (IOException unknown) {
            return List.of();
        }
    }

    @Override
    public void close() {
        thread.shutdownNow();
    }
}
