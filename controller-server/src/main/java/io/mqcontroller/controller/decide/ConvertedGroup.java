package io.mqcontroller.controller.decide;

import io.mqcontroller.controller.state.BrokerGroup;
import io.mqcontroller.controller.state.BrokerId;
import io.mqcontroller.controller.state.LivenessView;
import io.mqcontroller.controller.state.Replica;
import io.mqcontroller.controller.state.ReplicaReport;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/**
 * Tells the old master from its former slaves, before the first election of a group that ran without controllers. Each message names the
 * broker that stored it, and an agent reports that address for the end of its log.
 *
 * <p>Only the old master's log shows whether a former slave has every acknowledged message. A master whose address has changed cannot be
 * told from a slave, so an operator must elect it.
 */
@NullMarked
public record ConvertedGroup(BrokerGroup group, LivenessView live) {

    /** The address of the old master, if a former slave has reported it and that master is not running with its log. */
    public Optional<String> missingMaster() {
        return oldMasters().isEmpty() ? writers().stream().findFirst() : Optional.empty();
    }

    /**
     * Whether the replica may win without an operator. With equal logs the old master wins, because its topics and consumer offsets
     * are the newest.
     */
    boolean mayWin(BrokerId id) {
        List<Replica> oldMasters = oldMasters();
        long end = live.of(id).maxOffset();
        return oldMasters.stream().allMatch(master -> {
            ReplicaReport other = live.of(master.id());
            boolean winsTie =
                    !other.mayBeMaster() || oldMasters.contains(group.replicas().get(id));
            return end > other.maxOffset() || (end == other.maxOffset() && winsTie);
        });
    }

    /** An unmodified broker reports no writer, so it is recognised by the reports of the others. */
    private List<Replica> oldMasters() {
        List<String> writers = writers();
        return group.replicas().values().stream()
                .filter(replica -> {
                    ReplicaReport report = live.of(replica.id());
                    String writer = report.candidacy().lastWriter();
                    return report.alive()
                            && report.holdsData()
                            && writers.contains(replica.address())
                            && (writer.isEmpty() || writer.equals(replica.address()));
                })
                .toList();
    }

    /** Includes the last reports of dead replicas. None counts if a log has epochs, which are newer evidence. */
    private List<String> writers() {
        List<ReplicaReport> reports =
                group.replicas().keySet().stream().map(live::of).toList();
        if (group.everElected() || reports.stream().anyMatch(report -> report.epoch() > 0)) {
            return List.of();
        }
        return reports.stream()
                .map(report -> report.candidacy().lastWriter())
                .filter(writer -> !writer.isEmpty())
                .toList();
    }
}
