package io.mqcontroller.controller.loop;

import com.google.protobuf.InvalidProtocolBufferException;
import io.mqcontroller.controller.api.ControllerService.GroupQuery;
import io.mqcontroller.controller.api.ControllerView;
import io.mqcontroller.controller.decide.InSyncFirstPolicy;
import io.mqcontroller.controller.decide.UncleanPolicy;
import io.mqcontroller.controller.loop.Agents.Agent;
import io.mqcontroller.controller.state.AckRule;
import io.mqcontroller.controller.state.GroupKey;
import io.mqcontroller.controller.status.StateMessages;
import io.mqcontroller.proto.controller.AgentStatus;
import io.mqcontroller.proto.controller.GroupsReply;
import java.lang.management.ManagementFactory;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;
import org.jspecify.annotations.NullMarked;

/**
 * Measures the loop's CPU time for a refresh of the view and for a list of all groups, and the heap that the controller retains.
 *
 * <p>Arguments: the number of groups, and the replicas of each. All have agents, a tenth of the groups are busy, and the replicas each have
 * a machine of their own.
 */
@NullMarked
final class ViewBenchmark {
    private final CoreHarness h = CoreHarness.leading();
    private final Agents agents = new Agents(h);
    private final int size;
    private int round;

    private ViewBenchmark(int groups, int size) {
        this.size = size;
        for (int group = 0; group < groups; group++) {
            for (int id = 1; id <= size; id++) {
                Agent agent = agents.unregistered("g" + group, id);
                agent.broker.address =
                        "10." + (id * 8 + (group >> 16)) + "." + (group >> 8 & 255) + "." + (group & 255) + ":10911";
                agent.rule = AckRule.ALL_IN_SYNC;
                agent.timeoutMs = 300_000;
                h.apply(agent.broker).value();
                agent.register().value();
                agent.beat().value();
                if (id == 1) {
                    h.electFor(agent.broker).value();
                } else {
                    agents.inSync("g" + group, LongStream.rangeClosed(1, id).toArray());
                }
            }
        }
    }

    public static void main(String[] args) throws InvalidProtocolBufferException {
        new ViewBenchmark(Integer.parseInt(args[0]), Integer.parseInt(args[1])).run();
    }

    private void run() throws InvalidProtocolBufferException {
        beat();
        refresh("first");
        // The JIT compiler needs about this much work.
        for (int i = 0; i < Math.max(4, 600_000 / agents.all.size()); i++) {
            if (i % 4 == 0) {
                beat();
            }
            refresh("quiet");
        }
        h.pushed.clear();
        System.gc();
        System.out.println("heap, with the simulated brokers: "
                + (ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed() >> 20) + " MiB");
        list();
        if (agents.all.size() < 100_000) {
            list();
        }
        h.deliver(new ControllerEvent.PolicyChanged(new UncleanPolicy()));
        refresh("a setting of all groups has changed");
        h.deliver(new ControllerEvent.PolicyChanged(new InSyncFirstPolicy()));
        refresh("a setting of all groups has changed");
        agents.all.stream().filter(agent -> agent.broker.id == size).forEach(Agent::kill);
        h.nowMs += 400;
        h.deliver();
        refresh("every group has lost a slave");
        refresh("the same, unchanged");
        refresh("the same, unchanged");
    }

    private void beat() throws InvalidProtocolBufferException {
        round++;
        for (int i = 0; i < agents.all.size(); i++) {
            Agent agent = agents.all.get(i);
            boolean master = agent.broker.id == 1;
            agent.report(
                    1,
                    1,
                    LongStream.rangeClosed(2, master ? size : 1)
                            .mapToObj(id -> Agents.slave(id, 0))
                            .toList());
            AgentStatus.Builder status = agent.status.toBuilder().setBrokerVersion("5.5.1");
            status.getDurabilityBuilder()
                    .addClientFailover("killFrozenBroker")
                    .putClientSettings("acl", "none")
                    .putClientSettings("brokerPermission", "6");
            status.getLogComparisonBuilder().setWholePassMsAgo(round);
            status.getHealthBuilder().getRecentSendsBuilder().setAcknowledged(master && i % 10 == 0 ? round : 0);
            // A heartbeat from the network shares no object with another.
            agent.status = AgentStatus.parseFrom(status.build().toByteString());
            agent.beat().value();
            agent.status = AgentStatus.getDefaultInstance();
        }
    }

    @SuppressWarnings("ReferenceEquality") // Each refresh publishes a new object.
    private void refresh(String what) {
        ControllerView before = h.core.view();
        List<Long> turns = new ArrayList<>();
        while (h.core.view() == before) {
            h.nowMs = Math.max(h.nowMs, Math.min(h.nowMs + 500, h.core.nextDueMs()));
            long began = cpuMicros();
            h.core.turn(h.nowMs, List.of());
            turns.add(cpuMicros() - began);
            h.settle();
        }
        Collections.sort(turns);
        System.out.println(what + ": "
                + turns.stream().mapToLong(Long::longValue).sum() / 1_000 + " ms in "
                + turns.size() + " turns; median " + turns.get(turns.size() / 2) + " us, longest " + turns.getLast()
                + " us");
    }

    private void list() {
        long began = cpuMicros();
        long bytes = 0;
        Optional<GroupKey> after = Optional.empty();
        GroupsReply page;
        do {
            page = h.ask(RequestHandler::groups, new GroupQuery("", "", after, 0))
                    .value();
            bytes += page.getSerializedSize();
            after = Optional.of(
                    StateMessages.keyOf(page.getGroupsList().getLast().getGroup()));
        } while (page.getMore());
        System.out.println("list: " + (cpuMicros() - began) / 1_000 + " ms, " + (bytes >> 10) + " KiB");
    }

    private static long cpuMicros() {
        return ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime() / 1_000;
    }
}
