package io.mqcontroller.it.scenario.controllers;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mqcontroller.it.controller.ControllerCluster;
import io.mqcontroller.it.controller.ControllerKind;
import io.mqcontroller.it.controller.ControllerNode;
import io.mqcontroller.it.controller.GroupView;
import io.mqcontroller.it.fault.Report;
import io.mqcontroller.it.load.BadClients;
import io.mqcontroller.it.load.Crowd;
import io.mqcontroller.it.process.Folders;
import io.mqcontroller.it.process.LiveHeap;
import io.mqcontroller.it.process.Patience;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.TreeMap;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;

/**
 * Controllers under the load of many brokers ({@code -Dload.groups}, 100) for a while ({@code -Dload.seconds}, 10), beside clients that
 * never read or speak no protocol: nobody is elected, every broker is served, and memory does not grow.
 */
class ManyBrokersIT {
    private static final int GROUPS = Integer.getInteger("load.groups", 100);
    private static final int SECONDS = Integer.getInteger("load.seconds", 10);
    private static final int SECONDS_A_LOOK = 60;
    /** On a machine that is busy with other tests too, the controllers' own leader stays. */
    private static final Map<String, String> CONFIGURATION = Map.of("raftElectionTimeoutMs", "5000");

    /** What a full collection leaves differs by this much from one time to the next. */
    private static final long TOLERATED_BYTES = 8L << 20;

    private record Mastership(OptionalLong master, int epoch) {}

    @Test
    void loadChangesNoMasterAndFillsNoMemory() throws Exception {
        Path folder = Folders.temporary("many-brokers");
        try (ControllerCluster controllers =
                new ControllerCluster(ControllerKind.OURS, 3, folder, CONFIGURATION).withJvmOptions("")) {
            controllers.startAll();
            Awaitility.await("the controllers are ready")
                    .atMost(Patience.of(60))
                    .until(() -> controllers.isReady() && controllers.leader().isPresent());
            try (Crowd crowd = Crowd.start(controllers, GROUPS)) {
                bear(controllers, crowd);
            }
        } finally {
            Folders.delete(folder);
        }
    }

    private static void bear(ControllerCluster controllers, Crowd crowd) throws Exception {
        SortedMap<String, Mastership> before = masterships(crowd.groups());
        ControllerNode leader = controllers.awaitLeader();
        List<Long> liveBytes;
        try (BadClients bad = new BadClients(leader.address(), crowd.names())) {
            crowd.awaitBeats(SECONDS / 5);
            liveBytes = look(controllers);
            for (int left = SECONDS - SECONDS / 5; left > 0; left -= SECONDS_A_LOOK) {
                crowd.awaitBeats(Math.min(left, SECONDS_A_LOOK));
                if (left > SECONDS_A_LOOK) {
                    look(controllers);
                }
            }
            bad.awaitVisits(100);
        }
        assertEquals(List.of(), crowd.finish(), "what brokers were refused");
        assertEquals(before, masterships(crowd.groups()), "masters and their epochs");
        assertEquals(leader, controllers.awaitLeader(), "the controllers' leader");
        List<Long> liveBytesAfter = look(controllers);
        for (int i = 0; i < liveBytes.size(); i++) {
            assertTrue(
                    liveBytesAfter.get(i) < liveBytes.get(i) * 5 / 4 + TOLERATED_BYTES,
                    "memory in use grew from " + liveBytes + " to " + liveBytesAfter + " bytes");
        }
    }

    private static SortedMap<String, Mastership> masterships(SortedMap<String, GroupView> groups) {
        SortedMap<String, Mastership> masterships = new TreeMap<>();
        groups.forEach((name, view) -> masterships.put(name, new Mastership(view.master(), view.masterEpoch())));
        return masterships;
    }

    /** Bytes that a full collection leaves in the heap of each controller. */
    private static List<Long> look(ControllerCluster controllers) {
        List<Long> bytes = controllers.nodes().stream()
                .map(node -> LiveHeap.bytes(node.process().pid()))
                .toList();
        Report.line(GROUPS + " groups: MiB in use after a collection: "
                + bytes.stream().map(each -> each >> 20).toList());
        return bytes;
    }
}
