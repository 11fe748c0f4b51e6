package io.mqcontroller.server.access;

import io.mqcontroller.controller.config.HostList;
import io.mqcontroller.raft.core.NodeId;
import io.mqcontroller.shared.net.AddressRanges;
import io.mqcontroller.shared.net.AddressRanges.Range;
import java.io.IOException;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * Tells whether a host is trusted: it is this machine, a member's host, or in {@code trustedHosts}. Names are resolved in the background,
 * and a caller's address is never resolved to a name, because its owner decides that answer. Any thread.
 */
@NullMarked
public final class TrustedHosts {
    private static final long LOOK_UP_EVERY_MS = 10_000;

    /** An unknown caller may be a member whose name has a new address. */
    private static final long AFTER_STRANGER_MS = 1_000;

    private static final long AWAIT_MS = 1_000;

    private final MemberHosts members;
    private final Supplier<HostList> listed;
    private final Resolver resolver;
    private final Executor threads;
    private final LongSupplier clockMs;
    private final BackgroundLookUp interfaces;

    private volatile Map<String, BackgroundLookUp> names = Map.of();
    private volatile AddressRanges ranges = AddressRanges.NONE;

    /** Finds addresses; may block. */
    public interface Resolver {
        Resolver SYSTEM = new Resolver() {
            @Override
            public List<InetAddress> addressesOf(String name) throws IOException {
                return List.of(InetAddress.getAllByName(name));
            }

            @Override
            public List<InetAddress> ownAddresses() throws IOException {
                return NetworkInterface.networkInterfaces()
                        .flatMap(NetworkInterface::inetAddresses)
                        .toList();
            }
        };

        List<InetAddress> addressesOf(String name) throws IOException;

        List<InetAddress> ownAddresses() throws IOException;
    }

    /** @param threads one for each look-up, so that a slow name delays no other */
    public TrustedHosts(
            MemberHosts members, Supplier<HostList> listed, Resolver resolver, Executor threads, LongSupplier clockMs) {
        this.members = members;
        this.listed = listed;
        this.resolver = resolver;
        this.threads = threads;
        this.clockMs = clockMs;
        interfaces = new BackgroundLookUp(resolver::ownAddresses, threads, clockMs.getAsLong());
    }

    /** Trusts only the loopback addresses. */
    public static TrustedHosts loopback() {
        return new TrustedHosts(
                new MemberHosts(new NodeId("none"), Map.of()),
                () -> HostList.EMPTY,
                Resolver.SYSTEM,
                never -> {},
                () -> 0);
    }

    /** @param host an address, as from {@link Caller#host} */
    public boolean contains(String host) {
        return AddressRanges.literal(host).filter(this::contains).isPresent();
    }

    private boolean contains(InetAddress address) {
        if (address.isLoopbackAddress() || interfaces.addresses().contains(address) || ranges.contains(address)) {
            return true;
        }
        update(AFTER_STRANGER_MS);
        return ranges.contains(address);
    }

    /** The members' hosts and the entries of {@code trustedHosts}. Other machines can trust these too. */
    public AddressRanges ranges() {
        return ranges;
    }

    /** Whether a member or an entry has this name. */
    public boolean hasName(String name) {
        return names.containsKey(name.toLowerCase(Locale.ROOT));
    }

    /** The address from which to dial another member: the one that it has in its list, if this machine has that. */
    public Optional<InetAddress> sourceFor(InetAddress member) {
        return members.ownHost().stream()
                .flatMap(this::addressesOf)
                .filter(own -> own.getClass() == member.getClass() && !own.isLoopbackAddress())
                .filter(own ->
                        !member.isLoopbackAddress() && interfaces.addresses().contains(own))
                .findFirst();
    }

    /** Says how a host becomes trusted. Does not reveal the list to it. */
    public String remedyFor(String host) {
        return "to trust it, run on a controller's machine: " + commandFor(host)
                + (listed.get().equals(HostList.EMPTY) ? "" : " (mqctl config show trustedHosts prints LIST)");
    }

    /** The command that makes a host trusted. {@code LIST} stands for the present entries. */
    public String commandFor(String host) {
        return "mqctl config set trustedHosts " + (listed.get().equals(HostList.EMPTY) ? "" : "LIST,")
                + host.replaceAll("[\\[\\]]|%.*", "");
    }

    /** Follows changes of the members and of the names' addresses. Called about once a second. */
    public void tick() {
        update(LOOK_UP_EVERY_MS);
    }

    /** Takes a changed list, and waits a moment for its new names. Not for an event loop. */
    public void awaitUpdate() {
        CompletableFuture.allOf(update(LOOK_UP_EVERY_MS).toArray(CompletableFuture[]::new))
                .completeOnTimeout(null, AWAIT_MS, TimeUnit.MILLISECONDS)
                .join();
        tick();
    }

    /** Returns the newest look-ups. */
    private synchronized List<CompletableFuture<?>> update(long maxAgeMs) {
        long nowMs = clockMs.getAsLong();
        HostList list = listed.get();
        List<String> hosts = Stream.concat(members.hosts(), list.names().stream())
                .map(host -> host.toLowerCase(Locale.ROOT))
                .distinct()
                .toList();
        Map<String, BackgroundLookUp> wanted = new HashMap<>();
        for (String host : hosts) {
            if (AddressRanges.literal(host).isEmpty()) {
                BackgroundLookUp known = names.get(host);
                wanted.put(
                        host,
                        known != null ? known : new BackgroundLookUp(() -> resolver.addressesOf(host), threads, nowMs));
            }
        }
        names = wanted;
        List<CompletableFuture<?>> lookUps = new ArrayList<>(List.of(interfaces.repeatIfOlder(maxAgeMs, nowMs)));
        wanted.values().forEach(name -> lookUps.add(name.repeatIfOlder(maxAgeMs, nowMs)));
        Stream<Range> single = hosts.stream().flatMap(this::addressesOf).map(Range::of);
        ranges = new AddressRanges(Stream.concat(single, list.ranges().ranges().stream())
                .distinct()
                .toList());
        return lookUps;
    }

    private Stream<InetAddress> addressesOf(String host) {
        BackgroundLookUp name = names.get(host.toLowerCase(Locale.ROOT));
        return name == null ? AddressRanges.literal(host).stream() : name.addresses().stream();
    }
}
