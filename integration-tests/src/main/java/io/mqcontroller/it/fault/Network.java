package io.mqcontroller.it.fault;

import io.mqcontroller.it.process.Host;
import io.mqcontroller.it.process.Placement;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * A small network whose cables can be pulled: hosts, each a network namespace of its own, around a hub, which is where the
 * test itself runs. Packets that are cut are dropped without a word, as on a broken line; connections stay open
 * and hear nothing.
 *
 * <p>Only in a JVM that was started in an empty network namespace ({@code src/test/network/bin/java}): so nothing here can
 * touch the machine's network, and the kernel takes all of it away when the JVM ends, however it ends. Thread safe.
 */
public final class Network implements AutoCloseable {
    /** Set by the launcher that gave this JVM its own network. */
    private static final String OWN_NETWORK = "IT_NETWORK";

    /** Set by it where it could not. */
    private static final String PROBLEM = "IT_NETWORK_PROBLEM";

    /** A range for documentation (RFC 5737): no real machine has such an address. */
    private static final String PREFIX = "192.0.2.";

    private static final String HUB = "hub";

    private final Map<String, NamespaceHost> hosts = new LinkedHashMap<>();
    private final List<DelayLine> distances = new ArrayList<>();

    private Network() {}

    /** A hub without hosts. Fails, and says what is missing, where the machine or the way of starting does not allow it. */
    public static Network open() {
        requireOwn();
        // Without an address of its own a bridge has the lowest of its ports, which changes as they come and go.
        NetworkCommand.run("ip", "link", "add", HUB, "address", "02:00:00:00:00:01", "type", "bridge");
        Network network = new Network();
        NetworkCommand.run("ip", "addr", "add", Host.HUB.address() + "/24", "dev", HUB);
        NetworkCommand.run("ip", "link", "set", HUB, "up");
        return network;
    }

    /** Fails, and says what is missing, in a JVM that has no network and no mounts of its own. */
    static void requireOwn() {
        if (!"own".equals(System.getenv(OWN_NETWORK))) {
            throw new AssertionError(
                    "This test pulls cables in a network of its own and was started without one. It needs Linux, root,"
                            + " and the programs unshare, nsenter (util-linux), ip (iproute2), arping (iputils-arping) and nft (nftables), and to"
                            + " be started by Maven, which uses src/test/network/bin/java. "
                            + Objects.requireNonNullElse(System.getenv(PROBLEM), ""));
        }
    }

    /** Where the test runs; it reaches every host, whatever is cut between those. */
    public Host hub() {
        return Host.HUB;
    }

    /** The host of this name; made when it is first asked for. */
    public synchronized Host host(String name) {
        return hosts.computeIfAbsent(name, this::connect).host();
    }

    /** A host for each process, of the process's name. */
    public Placement hostForEach() {
        return this::host;
    }

    /** The manual's layout: a controller and a broker share each of three hosts. The first also has the name server. */
    public Placement threeMachines() {
        return threeMachines("");
    }

    /** The same for one of several clusters, whose hosts' names begin with the prefix. */
    public Placement threeMachines(String prefix) {
        return process -> host(prefix
                + switch (process) {
                    case "n1", "broker-2" -> "machine-2";
                    case "n2", "broker-3" -> "machine-3";
                    default -> "machine-1";
                });
    }

    /** Gives the host a second address, from which it connects to these hosts, as through NAT or another interface, and returns it. */
    public synchronized String useSecondAddress(Host host, Collection<Host> towards) {
        String second = PREFIX + (100 + Integer.parseInt(host.address().substring(PREFIX.length())));
        hosts.get(host.name())
                .useSource(second, towards.stream().map(Host::address).toList());
        return second;
    }

    /** Nothing passes between the two any more, in either direction. */
    public synchronized void cut(Host one, Host other) {
        cutOneWay(one, other);
        cutOneWay(other, one);
    }

    /** Nothing passes between this host and any of the others. */
    public void cut(Host one, Collection<Host> others) {
        others.forEach(other -> cut(one, other));
    }

    /** Ends the connections between the two, as a firewall does that has forgotten them. New ones are let through. */
    public synchronized void endConnections(Host one, Host other) {
        hosts.get(one.name()).endConnectionsWith(other.address());
    }

    /** Pulls the host's own cable: nobody reaches it, not even the hub. */
    public synchronized void unplug(Host host) {
        hosts.get(host.name()).plug(false);
    }

    /** What one host sends to the other is lost; the way back is open. */
    public synchronized void cutOneWay(Host from, Host to) {
        NamespaceHost receiver = hosts.get(to.name());
        if (receiver == null || !hosts.containsKey(from.name())) {
            throw new IllegalArgumentException(
                    "cannot cut " + from.name() + " from " + to.name() + ": only hosts, not the hub");
        }
        receiver.dropFrom(from.address());
    }

    /** This host hears nothing any more from whoever listens on that port; what it is sent from others, and sends, passes. */
    public synchronized void silence(int port, Host at) {
        hosts.get(at.name()).dropFromPort(port);
    }

    /** Blocks this port of the host, but leaves its open connections, as a new rule in a stateful firewall does. */
    public synchronized void blockNewConnections(int port, Host at) {
        hosts.get(at.name()).dropNewConnections(port);
    }

    /** So many of a hundred packets to this host are lost. */
    public synchronized void lose(int percent, Host to) {
        hosts.get(to.name()).drop(percent);
    }

    /** Packets to and from this host take so long, give or take the jitter, until the line is closed. */
    public synchronized DelayLine delay(Host host, int delayMs, int jitterMs) {
        return DelayLine.insert(hosts.get(host.name()).cable(), HUB, delayMs, jitterMs);
    }

    /** A new host whose packets take this long to and from the hub, as long as the network exists. */
    public synchronized Host distantHost(String name, int delayMs) {
        Host host = host(name);
        distances.add(delay(host, delayMs, 0));
        return host;
    }

    /** Everybody reaches everybody again. */
    public synchronized void heal() {
        hosts.values().forEach(host -> {
            host.plug(true);
            host.dropNothing();
        });
    }

    /** Takes the hosts away. Whatever ran there should have ended. */
    @Override
    public synchronized void close() {
        distances.forEach(DelayLine::close);
        distances.clear();
        hosts.values().forEach(NamespaceHost::close);
        hosts.clear();
        NetworkCommand.run("ip", "link", "del", HUB);
    }

    private NamespaceHost connect(String name) {
        int number = hosts.size() + 2;
        return NamespaceHost.connect(name, PREFIX + number, "cable" + number, HUB);
    }

    /** All hosts so far but these. */
    public synchronized List<Host> allBut(Host... left) {
        List<Host> others = new ArrayList<>();
        hosts.values().forEach(host -> others.add(host.host()));
        others.removeAll(List.of(left));
        return others;
    }
}
