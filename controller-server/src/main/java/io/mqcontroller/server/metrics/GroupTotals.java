package io.mqcontroller.server.metrics;

import io.mqcontroller.controller.api.ClusterTotals;
import io.mqcontroller.controller.api.ControllerView;
import io.mqcontroller.proto.controller.GroupStatus;
import io.mqcontroller.proto.controller.Outlook;
import io.mqcontroller.proto.controller.ReplicaStatus;
import io.mqcontroller.proto.controller.Survival;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.NullMarked;

/** Collects the gauges that sum up all groups, during one scrape. They have no bound, because their series do not grow with the groups. */
@NullMarked
final class GroupTotals {
    private static final List<String> VERDICTS = List.of("YES", "NO", "UNKNOWN");

    private final ControllerView view;
    private final boolean knowsLiveness;
    private final List<GaugeText> gauges = new ArrayList<>();

    /** The groups by failure, and then by the index of their verdict. */
    private final Map<String, int[]> keepingMessages = new HashMap<>();

    private final Map<String, int[]> keepingWrites = new HashMap<>();
    private int withLoss;
    private long firstExpiryMs = Long.MAX_VALUE;
    private String[] firstToExpire = {};

    GroupTotals(ControllerView view, boolean knowsLiveness) {
        this.view = view;
        this.knowsLiveness = knowsLiveness;
    }

    /** Takes the groups in the order of their names, so that a tie of certificates never changes the labels, and restarts no alert. */
    void visit(GroupStatus group) {
        withLoss += group.hasLost() ? 1 : 0;
        if (!knowsLiveness) {
            return;
        }
        for (Survival survival : group.getSurvivesList()) {
            count(keepingMessages, survival.getFailure(), survival.getMessages());
            count(keepingWrites, survival.getFailure(), survival.getWrites());
        }
        for (ReplicaStatus replica : group.getReplicasList()) {
            if (replica.getCertificateExpiryMs() > 0 && replica.getCertificateExpiryMs() < firstExpiryMs) {
                firstExpiryMs = replica.getCertificateExpiryMs();
                firstToExpire = new String[] {
                    "cluster",
                    group.getGroup().getCluster(),
                    "broker_name",
                    group.getGroup().getBrokerName(),
                    "broker_id",
                    Long.toString(replica.getBrokerId())
                };
            }
        }
    }

    private static void count(Map<String, int[]> groups, String failure, Outlook outlook) {
        int verdict = VERDICTS.indexOf(outlook.getVerdict());
        groups.computeIfAbsent(failure, _ -> new int[VERDICTS.size()])[
                verdict < 0 ? VERDICTS.indexOf("UNKNOWN") : verdict]++;
    }

    /** The gauges, after all groups have been visited. */
    List<GaugeText> gauges() {
        ClusterTotals all = view.totals();
        int groups = view.groups().size();
        replicated("broker_groups", groups, "Registered broker groups.");
        replicated("broker_groups_mixed", all.groupsMixed(), "Groups in which only some replicas run the agent.");
        replicated("broker_groups_paused", all.groupsPaused(), "Groups whose automatic elections are paused.");
        replicated("broker_groups_with_loss", withLoss, "Groups with an open message loss.");
        replicated(
                "broker_groups_omitted",
                Math.max(0, groups - GroupMetrics.MAX_GROUPS),
                "Groups beyond the bound on series, which have only those of their problems, risks and losses.");
        replicated("replicas", all.replicas(), "Registered replicas.");
        replicated("replicas_with_agent", all.replicasWithAgent(), "Registered replicas that run the agent.");
        replicated(
                "isr_size_min",
                all.smallestSyncStateSet(),
                "Size of the smallest SyncStateSet among groups with a master, except groupsWithOneReplica; 0 if there is none.");
        live(
                "broker_groups_flapping",
                all.groupsFlapping(),
                "Groups that have lost their master repeatedly in the last 10 minutes.");
        live(
                "masters_missing",
                all.groupsWithoutMaster(),
                "Groups that have lost their master, or whose master is dead.");
        live("replicas_alive", all.replicasAlive(), "Registered replicas that are alive.");
        live(
                "heartbeat_lag_max_seconds",
                all.longestSilenceMs() / 1_000.0,
                "Longest time since the last heartbeat of any live replica.");
        live("agents_master", all.masterAgents(), "Agents that report the master role.");
        live("agents_slave", all.slaveAgents(), "Agents that report the slave role.");
        live("agents_fenced", all.fencedAgents(), "Agents that report that their broker is fenced.");
        live(
                "agent_lease_remaining_min_seconds",
                all.shortestLeaseMs() < 0 ? -1 : all.shortestLeaseMs() / 1_000.0,
                "Shortest remaining lease reported by any master; -1 without masters.");
        live(
                "slaves_connected",
                all.slavesConnected(),
                "Slaves with a replication connection, as reported by their masters' agents.");
        live(
                "slaves_disconnected",
                all.slavesDisconnected(),
                "Slaves without a replication connection, as reported by their masters' agents.");
        live("slaves_copying", all.slavesCopying(), "Slaves outside the SyncStateSet that are catching up.");
        live(
                "slave_lag_bytes_max",
                ifKnown(all.longestLagBytes()),
                "Largest replication lag of any slave that is not copying, in bytes.");
        live(
                "slave_lag_max_seconds",
                ifKnown(all.longestLagMs()) / 1_000,
                "Longest time since any slave that is not copying was last caught up with its master.");
        byVerdict(
                "broker_groups_keeping_messages",
                keepingMessages,
                "Groups by whether they would keep every acknowledged message if this failure happened now. Leader only.");
        byVerdict(
                "broker_groups_keeping_writes",
                keepingWrites,
                "Groups by whether they would keep accepting writes if this failure happened now. Leader only.");
        if (firstToExpire.length > 0) {
            gauge(
                            "broker_certificate_expiry_seconds",
                            "Time until the first TLS certificate of a broker with the agent expires. Leader only.")
                    .add((firstExpiryMs - System.currentTimeMillis()) / 1_000.0, firstToExpire);
        }
        return gauges;
    }

    private static double ifKnown(long value) {
        return value < 0 ? Double.NaN : (double) value;
    }

    private void byVerdict(String name, Map<String, int[]> groups, String help) {
        GaugeText gauge = gauge(name, help);
        groups.forEach((failure, counts) -> {
            for (int i = 0; i < counts.length; i++) {
                gauge.add(
                        counts[i],
                        "failure",
                        failure,
                        "verdict",
                        VERDICTS.get(i).toLowerCase(Locale.ROOT));
            }
        });
    }

    private void replicated(String name, double value, String help) {
        gauge(name, help).add(value);
    }

    private void live(String name, double value, String help) {
        gauge(name, help + " Leader only.").add(knowsLiveness ? value : Double.NaN);
    }

    private GaugeText gauge(String name, String help) {
        gauges.add(new GaugeText("mqcontroller_" + name, help));
        return gauges.getLast();
    }
}
