package io.mqcontroller.controller.loop;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.mqcontroller.controller.decide.ElectionPolicy;
import io.mqcontroller.controller.decide.InSyncFirstPolicy;
import io.mqcontroller.controller.loop.CoreHarness.Broker;
import io.mqcontroller.controller.state.AckRule;
import io.mqcontroller.controller.state.BrokerId;
import io.mqcontroller.controller.state.LivenessView;
import io.mqcontroller.controller.state.ReplicaReport;
import java.util.List;
import java.util.Random;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.LongStream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

/** Checks that a slave that fails together with its master is not elected while another member sends heartbeats. */
@NullMarked
class SilentSlaveTest {
    private static final int SEEDS = 40;

    @Test
    void theMemberThatStillSendsHeartbeatsIsElected() {
        assertEquals(List.of(), violatingSeeds(new InSyncFirstPolicy()));
    }

    @Test
    void aMutantThatIgnoresOverdueHeartbeatsIsDetected() {
        ElectionPolicy mutant = (group, live, ballot) -> {
            SortedMap<BrokerId, ReplicaReport> reports = new TreeMap<>(live.reports());
            reports.replaceAll((id, r) -> new ReplicaReport(
                    r.alive(),
                    r.epoch(),
                    r.highestEpoch(),
                    r.maxOffset(),
                    r.priority(),
                    r.silentMs(),
                    r.fitness(),
                    r.candidacy(),
                    r.waitLeftMs(),
                    false));
            return new InSyncFirstPolicy().choose(group, new LivenessView(reports), ballot);
        };
        assertEquals(SEEDS, violatingSeeds(mutant).size());
    }

    @Test
    void aLateSlaveIsElectedIfNoOtherMemberIsHeard() {
        CoreHarness h = CoreHarness.leading();
        h.group("g", 2);
        h.broker("g", 2).beating = false;
        h.pass(6_000);
        h.kill(h.broker("g", 1));
        h.pass(100);
        assertEquals(2, h.master("g"));
    }

    private static List<Long> violatingSeeds(ElectionPolicy policy) {
        return LongStream.range(0, SEEDS)
                .filter(seed -> electsTheSilentSlave(seed, policy))
                .boxed()
                .toList();
    }

    /** Replica 2 has the better rank, and its deadline comes just after the master's. */
    private static boolean electsTheSilentSlave(long seed, ElectionPolicy policy) {
        Random random = new Random(seed);
        CoreHarness h = new CoreHarness(policy);
        h.lead(1);
        Agents agents = new Agents(h);
        boolean unmodified = seed % 2 == 0;
        if (unmodified) {
            h.group("g", 3);
        } else {
            agents.group("g", 3).forEach(agent -> agent.rule = AckRule.ALL_IN_SYNC);
        }
        Broker master = unmodified ? h.broker("g", 1) : agents.all.get(0).broker;
        Broker slave = unmodified ? h.broker("g", 2) : agents.all.get(1).broker;
        master.maxOffset = random.nextInt(2);
        slave.maxOffset = master.maxOffset;
        agents.pass(5_000 + random.nextInt(1_000));

        if (seed % 4 < 2) {
            master.beating = false;
            agents.pass(unmodified ? 1_000 : Agents.BEAT_MS);
            slave.beating = false;
        } else {
            h.kill(master);
            agents.pass(10 + random.nextInt(30));
            h.kill(slave);
        }
        agents.pass(12_000);
        return !h.observer.elections.equals(List.of("g FIRST 1", "g MASTER_DEAD 3"));
    }
}
