package io.mqcontroller.it.scenario.campaigns;

import io.mqcontroller.it.process.Checkout;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * The brokers of one group.
 *
 * @param allAck all of the SyncStateSet have a message before it is acknowledged
 * @param outOfSyncMs how long a slave may be behind and stay in the SyncStateSet
 * @param tiered old messages are moved to another store; the newest release only
 * @param wasPair its first two brokers come as a plain master and slave, of which the slave lacks the last messages
 * @param slaveFirst of such a pair the slave is started some seconds before the master
 * @param quickHeartbeats replicas tell each other every 20 ms how far they are: a slave whose connection ended is
 *     back before anybody has missed it
 * @param syncFlush a master has a message on its disk before it acknowledges it
 * @param defaultIntervals transactions are checked as seldom as RocketMQ does by default
 * @param defaults the brokers' files have only names and addresses; the other components then describe the agent's defaults
 */
record GroupPlan(
        String name,
        List<ReplicaPlan> replicas,
        boolean allAck,
        int outOfSyncMs,
        boolean tiered,
        boolean wasPair,
        boolean slaveFirst,
        boolean quickHeartbeats,
        boolean syncFlush,
        boolean defaultIntervals,
        boolean defaults) {
    static final String NEWEST = Checkout.NEWEST_RELEASE;

    private static final String OLDER = "5.3.3";
    private static final int USUAL_OUT_OF_SYNC_MS = 15_000;
    private static final int SHORT_OUT_OF_SYNC_MS = 4_000;

    /** One broker. */
    record ReplicaPlan(String release, boolean agent) {
        /** Such a master goes on alone when its slaves have left it for its successor, whatever its rule. */
        boolean dropsSlavesUnasked() {
            return !agent && release.equals(NEWEST);
        }

        @Override
        public String toString() {
            return release + (agent ? " with the agent" : " unmodified");
        }
    }

    GroupPlan {
        replicas = List.copyOf(replicas);
    }

    /** @param agents false: all brokers are unmodified */
    static GroupPlan draw(String name, int replicas, boolean agents, SplittableRandom random) {
        int kind = random.nextInt(10);
        String release = random.nextInt(3) == 0 ? OLDER : NEWEST;
        boolean mixedReleases = random.nextInt(5) == 0;
        boolean allAck = random.nextBoolean();
        int outOfSyncMs = random.nextBoolean() ? USUAL_OUT_OF_SYNC_MS : SHORT_OUT_OF_SYNC_MS;
        boolean tiered = random.nextInt(8) == 0;
        boolean wasPair = random.nextInt(8) == 0;
        boolean slaveFirst = wasPair && random.nextBoolean();
        List<ReplicaPlan> drawn = IntStream.range(0, replicas)
                .mapToObj(i -> new ReplicaPlan(
                        mixedReleases && i > 0 ? NEWEST : release, agents && (kind < 7 || kind == 7 && i == 0)))
                .toList();
        // Drawn last: what earlier seeds mean stays as it was.
        boolean quickHeartbeats = random.nextInt(8) == 0;
        boolean syncFlush = allAck && random.nextInt(4) == 0;
        boolean defaultIntervals = random.nextInt(3) == 0;
        // The slave of an old pair can't copy from a master without an agent.
        boolean agentsOnly = drawn.stream().allMatch(ReplicaPlan::agent);
        boolean newest = drawn.stream().allMatch(replica -> replica.release().equals(NEWEST));
        boolean defaults = random.nextInt(4) > 0 && agentsOnly && !tiered && !quickHeartbeats;
        return new GroupPlan(
                name,
                drawn,
                defaults || allAck,
                defaults ? USUAL_OUT_OF_SYNC_MS : outOfSyncMs,
                tiered && newest,
                wasPair && agentsOnly,
                slaveFirst && agentsOnly,
                quickHeartbeats,
                defaults || syncFlush,
                defaults || defaultIntervals,
                defaults);
    }

    /** The same brokers, new, without tiered storage and quick heartbeats, and with all keys written out. */
    GroupPlan ordinary() {
        return new GroupPlan(
                name, replicas, allAck, outOfSyncMs, false, false, false, false, syncFlush, defaultIntervals, false);
    }

    /** Only then two never acknowledge at the same time. */
    boolean allHaveAgents() {
        return replicas.stream().allMatch(ReplicaPlan::agent);
    }

    /** Whatever it has acknowledged is delivered, so it gets delayed messages, transactions and retries as well. */
    boolean losesNothing() {
        return allAck && allHaveAgents();
    }

    /** For tables: what the promises depend on. */
    String kind() {
        boolean none = replicas.stream().noneMatch(ReplicaPlan::agent);
        return (allHaveAgents() ? "agent" : none ? "unmodified" : "mixed")
                + (defaults ? ", defaults" : allAck ? ", all-ack" : ", asynchronous");
    }

    @Override
    public String toString() {
        return name + " (" + (defaults ? "defaults: " : "") + (allAck ? "all-ack" : "asynchronous")
                + ", out of sync after " + outOfSyncMs + " ms"
                + (tiered ? ", tiered" : "") + (wasPair ? ", was a plain pair" : "")
                + (slaveFirst ? " (slave first)" : "") + (quickHeartbeats ? ", quick heartbeats" : "")
                + (syncFlush ? ", SYNC_FLUSH" : "") + (defaultIntervals ? ", default intervals" : "") + "): "
                + replicas.stream().map(ReplicaPlan::toString).collect(Collectors.joining(", "));
    }
}
