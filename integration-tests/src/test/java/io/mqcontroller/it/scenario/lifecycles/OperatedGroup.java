package io.mqcontroller.it.scenario.lifecycles;

import io.mqcontroller.it.broker.Broker;
import io.mqcontroller.it.broker.BrokerKind;
import io.mqcontroller.it.cluster.TestCluster;
import io.mqcontroller.it.controller.ControllerKind;
import io.mqcontroller.it.controller.GroupView;
import io.mqcontroller.it.fixtures.TemporaryRejections;
import io.mqcontroller.it.operator.OperatorCommand;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** One controller and one group with the agent, and what an operator does to them. */
final class OperatedGroup implements AutoCloseable {
    static final int FILE_BYTES = 256 * 1024;
    static final long WITHIN_SECONDS = 40;

    private final boolean asynchronous;
    private final TestCluster cluster;
    private final OperatorCommand mqctl;
    /** The replica that has not been master for the longest time comes first. */
    private final List<Broker> replicas = new ArrayList<>();
    /** The offset before which the files of the commit log have expired. */
    private long expiredBefore;

    OperatedGroup(boolean asynchronous) {
        this.asynchronous = asynchronous;
        cluster = TestCluster.of("lifecycle")
                .kind(ControllerKind.OURS)
                .controllers(1)
                .brokers(0)
                .prepare();
        mqctl = new OperatorCommand(cluster.folder(), cluster.controllers().addresses());
    }

    private Map<String, String> brokerKeys() {
        Map<String, String> keys = new TreeMap<>();
        if (asynchronous) {
            keys.putAll(Broker.ASYNCHRONOUS);
            keys.put("resendTruncatedMessages", "true");
        }
        // Files also expire under consumers that have not read them.
        keys.put("fileReservedTime", "72");
        keys.put("autoCreateTopicEnable", "false");
        keys.put("timerWheelEnable", "true");
        keys.put("transactionTimeOut", "1000");
        keys.put("transactionCheckInterval", "2000");
        keys.put("transactionCheckMax", "100");
        keys.put("enableLmq", "true");
        keys.put("enableMultiDispatch", "true");
        // A slave then responds to a pull as it would as master.
        keys.put("slaveReadEnable", "true");
        keys.put("offsetCheckInSlave", "true");
        // Files are so small that those of the queues expire as well, and are deleted at any hour.
        keys.put("mappedFileSizeCommitLog", Integer.toString(FILE_BYTES));
        keys.put("mappedFileSizeConsumeQueue", "200");
        keys.put("mapperFileSizeBatchConsumeQueue", "460");
        keys.put(
                "deleteWhen", IntStream.range(0, 24).mapToObj("%02d"::formatted).collect(Collectors.joining(";")));
        keys.put("cleanResourceInterval", "300");
        keys.put("deleteCommitLogFilesInterval", "0");
        keys.put("deleteConsumeQueueFilesInterval", "0");
        // RocketMQ assumes that a file is flushed long before it expires.
        keys.put("flushIntervalCommitLog", "50");
        keys.put("flushCommitLogLeastPages", "0");
        keys.put("flushIntervalConsumeQueue", "200");
        keys.put("flushConsumeQueueLeastPages", "0");
        // The remaining files are small to make a store quick to create and to copy.
        keys.put("mappedFileSizeTimerLog", "1048576");
        keys.put("compactionMappedFileSize", "1048576");
        keys.put("compactionCqMappedFileSize", "46000");
        keys.put("maxOffsetMapSize", "1048576");
        keys.put("maxHashSlotNum", "1000");
        keys.put("maxIndexNum", "4000");
        return keys;
    }

    TestCluster cluster() {
        return cluster;
    }

    void form(int size) throws IOException {
        cluster.heal();
        for (int i = 0; i < size; i++) {
            start(newBroker());
        }
        awaitAllInSync();
    }

    /** An empty broker that is configured for the group, and not started. */
    Broker newBroker() throws IOException {
        Broker broker = cluster.add(brokerKeys());
        broker.use(BrokerKind.WITH_AGENT);
        broker.addJvmOption("-XX:+UnlockDiagnosticVMOptions -XX:-BytecodeVerificationRemote");
        if (asynchronous) {
            StalledFailover.configure(broker);
        }
        EarlyCleanup.install(broker);
        return broker;
    }

    /** Starts a broker as a replica. Its files have aged while it was stopped. */
    void start(Broker broker) throws IOException {
        replicas.remove(broker);
        replicas.add(0, broker);
        filesOf(broker).age(expiredBefore);
        broker.start();
    }

    void startStopped() throws IOException {
        for (Broker broker :
                replicas.stream().filter(replica -> !replica.isRunning()).toList()) {
            start(broker);
        }
    }

    List<Broker> replicas() {
        return List.copyOf(replicas);
    }

    List<Broker> slaves() {
        Broker master = cluster.master();
        return replicas.stream().filter(replica -> replica != master).toList();
    }

    Broker slave(int choice) {
        List<Broker> slaves = slaves();
        return slaves.get(choice % slaves.size());
    }

    static StoreFiles filesOf(Broker broker) {
        return new StoreFiles(broker.store());
    }

    /** Copies the store of a running broker as a snapshot of its disk does. */
    void snapshot(Broker broker, StoreFiles target) throws IOException {
        broker.process().freeze();
        try {
            filesOf(broker).copyTo(target);
        } finally {
            broker.process().thaw();
        }
    }

    /** Kills a broker, and waits until the group has a master and no longer waits for that broker. */
    void kill(Broker broker) {
        long id = broker.id().orElseThrow();
        broker.process().kill();
        cluster.awaitGroup(
                "the group continues without replica " + id,
                WITHIN_SECONDS,
                view -> view.master().isPresent() && !view.inSync().contains(id));
        // The companion has reported the death. It would keep the port if the store were emptied.
        broker.close();
    }

    void loseTail(StalledFailover.Sends sends) throws IOException {
        StalledFailover.run(cluster, slaves(), sends);
    }

    /** The controller dies first, so the SyncStateSet keeps all members. */
    void killAll() {
        cluster.controllers().killAll();
        replicas.forEach(Broker::close);
        restartController();
    }

    void restartController() {
        cluster.controllers().killAll();
        cluster.controllers().startAll();
        cluster.await("the controller is ready", WITHIN_SECONDS, cluster.controllers()::isReady);
    }

    void remove(Broker broker) {
        replicas.remove(broker);
        runUntilAccepted(TemporaryRejections.CLEAN, "group", "clean", cluster.groupName(), idOf(broker), "--yes");
    }

    void switchOver(Broker target) {
        Broker former = cluster.master();
        runUntilAccepted(
                TemporaryRejections.SWITCHOVER, "group", "switchover", cluster.groupName(), "--to", idOf(target));
        for (Broker recent : List.of(former, target)) {
            if (replicas.remove(recent)) {
                replicas.add(recent);
            }
        }
    }

    /** Lets all files of the commit log expire, except the one that the master writes to. */
    void expire() {
        expiredBefore = cluster.master().commitLog().end() / FILE_BYTES * FILE_BYTES;
        List<Broker> running = replicas.stream().filter(Broker::isRunning).toList();
        cluster.await("the files before " + expiredBefore + " are deleted", WITHIN_SECONDS, () -> {
            for (Broker broker : running) {
                filesOf(broker).age(expiredBefore);
            }
            return running.stream().allMatch(broker -> broker.commitLog().start() >= expiredBefore);
        });
    }

    void awaitAllInSync() {
        cluster.awaitGroup(
                "all replicas are alive and in sync",
                WITHIN_SECONDS,
                view -> view.master().isPresent()
                        && replicas.stream()
                                .allMatch(replica -> isAlive(replica, view)
                                        && view.inSync().contains(replica.id().orElseThrow())));
    }

    static boolean isAlive(Broker broker, GroupView view) {
        return broker.id().stream()
                .anyMatch(id -> view.alive().contains(id)
                        && broker.address().equals(view.addresses().get(id)));
    }

    DescribedGroup status() throws IOException {
        OperatorCommand.Result result = mqctl.run("group", "describe", cluster.groupName(), "-o", "json");
        if (result.exitCode() != 0) {
            throw new IOException("mqctl group describe: " + result);
        }
        return DescribedGroup.parse(result.output());
    }

    private void runUntilAccepted(TemporaryRejections retried, String... command) {
        cluster.await(
                "mqctl " + String.join(" ", command), WITHIN_SECONDS, () -> mqctl.run(command), retried::isAccepted);
    }

    private static String idOf(Broker broker) {
        return Long.toString(broker.id().orElseThrow());
    }

    @Override
    public void close() {
        cluster.close();
    }
}
