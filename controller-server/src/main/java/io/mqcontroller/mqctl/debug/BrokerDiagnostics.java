package io.mqcontroller.mqctl.debug;

import io.mqcontroller.proto.controller.AgentDiagnostics;
import io.mqcontroller.proto.controller.ClientFrame;
import io.mqcontroller.proto.controller.DiagnosticsFile;
import io.mqcontroller.proto.controller.Event;
import io.mqcontroller.proto.controller.GroupName;
import io.mqcontroller.proto.controller.GroupStatus;
import io.mqcontroller.proto.controller.OperatorRequest;
import io.mqcontroller.proto.controller.ReplicaDiagnosticsRequest;
import io.mqcontroller.proto.controller.ReplicaStatus;
import io.mqcontroller.wire.client.CallException;
import io.mqcontroller.wire.client.Controllers;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;

/** Collects the diagnostics of the brokers' agents through the leader. A replica that gives none gets a line that says why. */
final class BrokerDiagnostics {
    static final String FOLDER = "brokers";

    /** How long the leader waits for an agent. */
    static final Duration RESPONSE_TAKES = Duration.ofSeconds(8);

    static final int MAX_GROUPS = 50;
    static final Duration TIME_LIMIT = Duration.ofSeconds(60);

    /** Half of what the leader relays concurrently, so that other operators' requests still pass. */
    private static final int CONCURRENCY = 8;

    /** The worst first. */
    private static final List<String> SEVERITIES = List.of("critical", "warning", "info");

    private final Controllers controllers;
    private final Duration timeLimit;

    private record Replica(GroupName group, ReplicaStatus status) {
        BundleFolder folder() {
            return new BundleFolder(
                    FOLDER, group.getCluster(), group.getBrokerName(), Long.toString(status.getBrokerId()));
        }
    }

    BrokerDiagnostics(Controllers controllers, Duration timeLimit) {
        this.controllers = controllers;
        this.timeLimit = timeLimit;
    }

    /**
     * Sorts the groups by the severity of their problems, and then by their newest event, because a group looks healthy again soon after
     * a failover.
     *
     * @param events the oldest first
     */
    static List<GroupStatus> troubledFirst(List<GroupStatus> groups, List<Event> events) {
        Map<GroupName, Integer> newestEvent = new HashMap<>();
        for (int i = 0; i < events.size(); i++) {
            newestEvent.put(events.get(i).getGroup(), i);
        }
        return groups.stream()
                .sorted(Comparator.comparingInt(BrokerDiagnostics::rankOf)
                        .thenComparing(
                                group -> newestEvent.getOrDefault(group.getGroup(), -1), Comparator.reverseOrder()))
                .toList();
    }

    private static int rankOf(GroupStatus group) {
        int rank = SEVERITIES.indexOf(group.getProblem().getSeverity());
        return rank < 0 ? SEVERITIES.size() : rank;
    }

    /** Asks in the order of the groups, and returns one folder for each replica. */
    List<BundleFolder> collect(List<GroupStatus> groups) throws InterruptedException {
        List<Replica> replicas = groups.stream()
                .flatMap(group -> group.getReplicasList().stream().map(status -> new Replica(group.getGroup(), status)))
                .toList();
        List<Callable<BundleFolder>> requests = replicas.stream()
                .<Callable<BundleFolder>>map(replica -> () -> ask(replica))
                .toList();
        List<Future<BundleFolder>> results;
        // An interrupt ends a virtual thread's wait for its socket, so the time limit also ends the requests in
        // progress.
        try (ExecutorService threads =
                Executors.newFixedThreadPool(CONCURRENCY, Thread.ofVirtual().factory())) {
            results = threads.invokeAll(requests, timeLimit.toMillis(), TimeUnit.MILLISECONDS);
        }
        List<BundleFolder> folders = new ArrayList<>();
        for (int i = 0; i < replicas.size(); i++) {
            Future<BundleFolder> result = results.get(i);
            folders.add(
                    switch (result.state()) {
                        case SUCCESS -> result.resultNow();
                        case FAILED ->
                            replicas.get(i).folder().lacks(result.exceptionNow().toString());
                        case CANCELLED, RUNNING ->
                            replicas.get(i)
                                    .folder()
                                    .lacks("the " + timeLimit.toSeconds()
                                            + " s for all brokers had passed; select this group with --group");
                    });
        }
        return folders;
    }

    private BundleFolder ask(Replica replica) {
        BundleFolder folder = replica.folder();
        String broker = "the broker at " + replica.status().getAddress();
        if (!replica.status().getAgent()) {
            return folder.lacks(broker + " runs without the agent; copy its logs from its machine");
        } else if (!replica.status().getAlive()) {
            return folder.lacks(broker + " is down or hangs; copy its logs from its machine");
        }
        AgentDiagnostics response;
        try {
            response = controllers
                    .askLeader(
                            false,
                            () -> ClientFrame.newBuilder()
                                    .setOperator(OperatorRequest.newBuilder()
                                            .setReplicaDiagnostics(ReplicaDiagnosticsRequest.newBuilder()
                                                    .setGroup(replica.group())
                                                    .setBrokerId(
                                                            replica.status().getBrokerId()))))
                    .getOperator()
                    .getReplicaDiagnostics();
        } catch (CallException e) {
            return folder.lacks(String.valueOf(e.getMessage()));
        }
        for (DiagnosticsFile file : response.getFilesList()) {
            folder.addDeflated(
                    file.getName(),
                    file.getShortened() ? "(the beginning is left out)\n" : "",
                    file.getDeflated().toByteArray());
        }
        response.getFilesList().stream()
                .filter(file -> !file.getError().isEmpty())
                .forEach(file -> folder.lacks(file.getName() + ": " + file.getError()));
        return response.getError().isEmpty() ? folder : folder.lacks(response.getError());
    }
}
