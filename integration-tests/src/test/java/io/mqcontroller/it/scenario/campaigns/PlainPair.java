package io.mqcontroller.it.scenario.campaigns;

import io.mqcontroller.aged.AgedStore;
import io.mqcontroller.aged.Trait;
import io.mqcontroller.it.broker.Broker;
import io.mqcontroller.it.broker.BrokerKind;
import io.mqcontroller.it.cluster.TestCluster;
import io.mqcontroller.it.load.TestTopic;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * A master and its slave without controllers, as groups have them that come to us: when they are stopped the slave lacks the last
 * messages, and the oldest file of the log has expired.
 */
final class PlainPair {
    private static final String TOPIC = "before";
    /** More than a file of the log. */
    private static final int FIRST_MEBIBYTES = 18;

    private PlainPair() {}

    /** Makes the first two brokers of a group such a pair, has it work, and stops it; the next start is that of the group. */
    static void leave(TestCluster group) {
        Broker master = group.brokers().get(0);
        Broker slave = group.brokers().get(1);
        BrokerKind kindOfMaster = master.kind();
        BrokerKind kindOfSlave = slave.kind();
        configure(master, "false", "0", "ASYNC_MASTER");
        configure(slave, "false", "1", "SLAVE");
        // Epochs would tell the controllers and the replicas what such a pair cannot.
        AgedStore past = AgedStore.small(Broker.LOG_FILE_BYTES, System.currentTimeMillis())
                .without(Trait.MANY_EPOCHS);
        List.of(master, slave).forEach(broker -> {
            broker.beginWith(past);
            broker.use(BrokerKind.UNMODIFIED);
            broker.start();
        });
        group.await("both have started", 60, () -> Stream.of(master, slave).allMatch(Broker::hasBooted));
        String topic = TOPIC + "-" + group.groupName();
        TestTopic filled = TestTopic.of(group, topic).create(4, List.of(master.address()));
        filled.fill(FIRST_MEBIBYTES);
        group.await(
                "the slave has all",
                60,
                () -> slave.commitLog().end() == master.commitLog().end());
        slave.process().terminate(60);
        filled.fill(2);
        master.process().terminate(60);
        List.of(master, slave).forEach(PlainPair::expireOldestFile);

        configure(master, "true", "-1", "SLAVE");
        configure(slave, "true", "-1", "SLAVE");
        master.use(kindOfMaster);
        slave.use(kindOfSlave);
    }

    /** Starts the one that lacks messages. It must not be elected in the time that the other one's machine takes longer. */
    static void startSlave(TestCluster group) {
        Broker slave = group.brokers().get(1);
        slave.start();
        group.await("the slave is registered", 60, () -> slave.id().isPresent());
        try {
            TimeUnit.SECONDS.sleep(5);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted", e);
        }
    }

    private static void configure(Broker broker, String controllerMode, String id, String role) {
        Map.of("enableControllerMode", controllerMode, "brokerId", id, "brokerRole", role)
                .forEach(broker::configure);
    }

    private static void expireOldestFile(Broker broker) {
        try (Stream<Path> files = Files.list(broker.store().resolve("commitlog"))) {
            List<Path> oldestFirst = files.sorted().toList();
            // A slave that connects late begins with its master's last one.
            if (oldestFirst.size() > 1) {
                Files.delete(oldestFirst.get(0));
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
