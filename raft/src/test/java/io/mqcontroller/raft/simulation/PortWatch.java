package io.mqcontroller.raft.simulation;

import io.mqcontroller.raft.core.Event;

/**
 * Tells members that nobody listens any more where a peer did: soon after that one has crashed, not always, and sometimes of a
 * peer that lives, as behind a firewall. It also answers their probes.
 */
final class PortWatch {
    private static final int NOTICED_PERMILLE = 800;
    private static final int WRONG_PERMILLE = 100;
    private static final long LATEST_US = 100_000;

    private final Simulation simulation;
    private final Chance chance;

    PortWatch(Simulation simulation, long seed) {
        this.simulation = simulation;
        this.chance = new Chance(Trace.mix(seed, 0x706f_7274));
    }

    /** Two attempts across a partition time out. */
    void probe(SimNode from, SimNode to, long timeoutMs) {
        if (simulation.network().isCutEitherWay(from.number(), to.number())) {
            simulation.time().after(2 * timeoutMs * 1_000, () -> from.deliver(new Event.PeerGone(to.id())));
        }
    }

    void onCrashed(SimNode crashed) {
        for (SimNode node : simulation.nodes()) {
            SimNode gone = chance.permille(WRONG_PERMILLE) ? simulation.anyNode(chance) : crashed;
            if (chance.permille(NOTICED_PERMILLE)) {
                simulation
                        .time()
                        .after(chance.between(0, LATEST_US), () -> node.deliver(new Event.PeerGone(gone.id())));
            }
        }
    }
}
