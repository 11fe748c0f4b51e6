package io.mqcontroller.agent.simulation;

import io.mqcontroller.raft.simulation.Chance;
import io.mqcontroller.shared.net.PortState;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;

/**
 * Simulates the network between processes: single messages, which may be lost and doubled, and connections, which
 * break.
 */
final class SimNetwork {
    private static final long SILENCE_NOTICED_US = 10_000_000;

    private final Simulation simulation;
    private final Chance chance;
    private final SortedSet<String> cuts = new TreeSet<>();
    private final SortedMap<String, Long> slow = new TreeMap<>();
    private final List<Link> links = new ArrayList<>();

    /** For each broker with a blocked replication port, whether its connections stay open for long. */
    private final SortedMap<String, Boolean> blockedPorts = new TreeMap<>();

    private final SortedMap<String, String> zones = new TreeMap<>();
    private long handshakeUs;
    private boolean healed;

    SimNetwork(Simulation simulation, Chance chance) {
        this.simulation = simulation;
        this.chance = chance;
    }

    /** The zones that brokers report, by their addresses. */
    SortedMap<String, String> zones() {
        return zones;
    }

    private boolean isCut(SimProcess from, SimProcess to) {
        return cuts.contains(from.name + ">" + to.name);
    }

    /** Cuts the way from one process to the other, for what is on its way already as well. */
    void cut(SimProcess from, SimProcess to) {
        cuts.add(from.name + ">" + to.name);
    }

    void join(SimProcess from, SimProcess to) {
        cuts.remove(from.name + ">" + to.name);
    }

    /** Makes everything that is sent to this process take so much longer; 0: not any more. */
    void slowDown(SimProcess to, long byUs) {
        slow.put(to.name, byUs);
    }

    /** Makes everything on the connections between two processes take so much longer, each way. */
    void slowDown(SimProcess one, SimProcess other, long byUs) {
        slow.put(one.name + ">" + other.name, byUs);
        slow.put(other.name + ">" + one.name, byUs);
    }

    /** Delays the first message of each new connection to a controller, as a TLS handshake does. */
    void slowDownHandshakes(long byUs) {
        handshakeUs = byUs;
    }

    /** Blocks the connections that slaves dial to this broker. Single messages between the agents still arrive. */
    void blockReplicationPort(SimBroker broker, boolean silently) {
        blockedPorts.put(broker.name, silently);
    }

    boolean isReplicationPortBlocked(String broker) {
        return blockedPorts.containsKey(broker);
    }

    void openReplicationPort(SimBroker broker) {
        blockedPorts.remove(broker.name);
    }

    void heal() {
        blockedPorts.clear();
        cuts.clear();
        slow.clear();
        handshakeUs = 0;
        healed = true;
    }

    private long delayUs(SimProcess to, int stallPermille) {
        return slow.getOrDefault(to.name, 0L) + delayUs(stallPermille);
    }

    private long delayUs(int stallPermille) {
        Plan plan = simulation.plan();
        if (healed) {
            return plan.minDelayUs() + chance.between(0, 500);
        }
        if (chance.permille(stallPermille)) {
            return chance.between(plan.maxDelayUs(), chance.oneOf(900_000L, 900_000L, 3_000_000L));
        }
        return chance.between(plan.minDelayUs(), plan.maxDelayUs());
    }

    /** A single message. */
    void send(SimProcess from, SimProcess to, Runnable delivery) {
        Plan plan = simulation.plan();
        if (!healed && chance.permille(plan.lossPermille())) {
            return;
        }
        carry(from, to, delivery);
        if (!healed && chance.permille(plan.duplicatePermille())) {
            carry(from, to, delivery);
        }
    }

    private void carry(SimProcess from, SimProcess to, Runnable delivery) {
        if (isCut(from, to)) {
            return;
        }
        simulation.time().after(delayUs(to, simulation.plan().stallPermille() / 5), () -> {
            if (!isCut(from, to)) {
                to.deliver(to.life(), delivery);
            }
        });
    }

    /**
     * A connection from one process to another, dialed; the other side may refuse.
     *
     * @param accepted on the other side
     * @param lost on this side: refused, broken or closed by the other
     */
    Link dial(SimProcess from, SimProcess to, Consumer<Link> accepted, Runnable lost) {
        return open(new Link(from, to, lost, false), accepted);
    }

    /** A connection to a broker's port for clients, which stays reachable while its replication port is blocked. */
    Link dialClientPort(SimBroker from, SimBroker to, Runnable lost) {
        return open(new Link(from, to, lost, true), link -> {});
    }

    private Link open(Link link, Consumer<Link> accepted) {
        SimProcess from = link.dialer;
        SimProcess to = link.other;
        links.removeIf(Link::isOver);
        links.add(link);
        if (to instanceof SimController) {
            link.lastToOtherUs = simulation.time().nowUs() + handshakeUs;
        }
        link.send(from, () -> accepted.accept(link));
        if (!to.isRunning() && !isCut(from, to)) {
            link.close(to);
        }
        return link;
    }

    /**
     * Probes whether a process listens. Its kernel answers, so a pause of either process does not fail the probe. Some probes get no
     * outcome, as when the probing thread is busy.
     */
    void probePort(SimProcess from, SimProcess to, long timeoutMs, Consumer<PortState> outcome) {
        boolean lost = !healed && chance.permille(simulation.plan().lossPermille());
        if (!healed && !lost && chance.permille(100)) {
            return;
        }
        long roundTripUs = delayUs(to, 0) + delayUs(from, 0) + 2 * slow.getOrDefault(from.name + ">" + to.name, 0L);
        if (lost || isCut(from, to) || isCut(to, from) || roundTripUs > timeoutMs * 1_000) {
            from.after(timeoutMs * 1_000, () -> outcome.accept(PortState.UNREACHABLE));
        } else {
            PortState state = to.isRunning() ? PortState.OPEN : PortState.REFUSED;
            from.after(roundTripUs, () -> outcome.accept(state));
        }
    }

    /** The process is gone: its machine closes its connections, or is gone as well and says nothing. */
    void died(SimProcess process) {
        boolean silently = chance.permille(300);
        for (Link link : List.copyOf(links)) {
            if (link.has(process)) {
                if (silently) {
                    link.fallSilent(process);
                } else {
                    link.close(process);
                }
            }
        }
    }

    /**
     * A connection between two processes: messages keep their order in each direction, and each end notices a break in
     * its own time.
     */
    final class Link {
        private final SimProcess dialer;
        private final SimProcess other;
        private final int dialerLife;
        private final int otherLife;
        private final Runnable dialerLost;
        private final boolean toClientPort;
        private Runnable otherLost = () -> {};
        private long lastToOtherUs;
        private long lastToDialerUs;
        private boolean brokenToOther;
        private boolean brokenToDialer;
        private boolean lostToOther;
        private boolean lostToDialer;
        private boolean noticing;
        private boolean dialerDone;
        private boolean otherDone;

        private Link(SimProcess dialer, SimProcess other, Runnable dialerLost, boolean toClientPort) {
            this.toClientPort = toClientPort;
            this.dialer = dialer;
            this.other = other;
            this.dialerLife = dialer.life();
            this.otherLife = other.life();
            this.dialerLost = dialerLost;
        }

        /** What the accepting side does when the connection is over. */
        void onOtherLost(Runnable lost) {
            otherLost = lost;
        }

        private boolean has(SimProcess process) {
            return process == dialer && !dialerDone || process == other && !otherDone;
        }

        private boolean isOver() {
            return dialerDone && otherDone;
        }

        void send(SimProcess from, Runnable delivery) {
            boolean toOther = from == dialer;
            if (toOther ? dialerDone || brokenToOther : otherDone || brokenToDialer) {
                return;
            }
            SimProcess to = toOther ? other : dialer;
            if (isBlocked(from, to)
                    || !healed && chance.permille(simulation.plan().resetPermille())) {
                breakOff(toOther);
                return;
            }
            long atUs = simulation.time().nowUs()
                    + delayUs(to, simulation.plan().stallPermille())
                    + slow.getOrDefault(from.name + ">" + to.name, 0L);
            atUs = Math.max(atUs, toOther ? lastToOtherUs : lastToDialerUs);
            if (toOther) {
                lastToOtherUs = atUs;
            } else {
                lastToDialerUs = atUs;
            }
            simulation.time().after(atUs - simulation.time().nowUs(), () -> arrive(from, to, toOther, delivery));
        }

        private void arrive(SimProcess from, SimProcess to, boolean toOther, Runnable delivery) {
            if (toOther ? lostToOther : lostToDialer) {
                return;
            }
            if (isBlocked(from, to)) {
                // What was sent behind it can't arrive either.
                if (toOther) {
                    lostToOther = true;
                } else {
                    lostToDialer = true;
                }
                breakOff(toOther);
                return;
            }
            to.deliver(toOther ? otherLife : dialerLife, () -> {
                if (!(toOther ? otherDone : dialerDone)) {
                    delivery.run();
                }
            });
        }

        /**
         * One direction is dead: what was sent before may still arrive, and the other goes on until the ends notice.
         */
        private void breakOff(boolean toOther) {
            if (toOther) {
                brokenToOther = true;
            } else {
                brokenToDialer = true;
            }
            if (!noticing) {
                noticing = true;
                simulation.time().after(noticeUs(), () -> notice(other));
                simulation.time().after(noticeUs(), () -> notice(dialer));
            }
        }

        private boolean isBlocked(SimProcess from, SimProcess to) {
            return isCut(from, to) || (!toClientPort && blockedPorts.containsKey(other.name));
        }

        private long noticeUs() {
            if (!toClientPort && blockedPorts.getOrDefault(other.name, false)) {
                return SILENCE_NOTICED_US;
            }
            return healed ? 1_000 : chance.oneOf(1_000L, chance.between(1_000, 500_000), 2_000_000L);
        }

        private void notice(SimProcess side) {
            side.deliver(side == dialer ? dialerLife : otherLife, () -> {
                if (side == dialer ? dialerDone : otherDone) {
                    return;
                }
                if (side == dialer) {
                    dialerDone = true;
                    dialerLost.run();
                } else {
                    otherDone = true;
                    otherLost.run();
                }
            });
        }

        /** This side wants no more of it; the other hears that after what was sent before. */
        void close(SimProcess side) {
            boolean byDialer = side == dialer;
            if (byDialer ? dialerDone : otherDone) {
                return;
            }
            SimProcess peer = byDialer ? other : dialer;
            boolean reaches = !(byDialer ? brokenToOther : brokenToDialer) && !isBlocked(side, peer);
            if (byDialer) {
                dialerDone = true;
            } else {
                otherDone = true;
            }
            if (reaches) {
                long atUs = Math.max(
                        simulation.time().nowUs()
                                + delayUs(peer, simulation.plan().stallPermille()),
                        byDialer ? lastToOtherUs : lastToDialerUs);
                simulation.time().after(atUs - simulation.time().nowUs(), () -> notice(peer));
            } else {
                simulation.time().after(noticeUs(), () -> notice(peer));
            }
        }

        private void fallSilent(SimProcess side) {
            if (side == dialer) {
                dialerDone = true;
            } else {
                otherDone = true;
            }
            breakOff(true);
            breakOff(false);
        }
    }
}
