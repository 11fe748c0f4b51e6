package io.mqcontroller.it.scenario.lifecycles;

import static io.mqcontroller.it.scenario.lifecycles.OperatedGroup.FILE_BYTES;
import static io.mqcontroller.it.scenario.lifecycles.OperatedGroup.WITHIN_SECONDS;
import static io.mqcontroller.it.scenario.lifecycles.OperatedGroup.filesOf;

import io.mqcontroller.it.broker.Broker;
import io.mqcontroller.it.client.QueueClient;
import io.mqcontroller.it.cluster.TestCluster;
import java.io.IOException;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Makes an operator's mistakes. After each one the group must either be ok and satisfy the oracle, or name the cause; then the
 * documented remedy follows.
 */
final class Mistakes {
    private static final String FILE_SIZE = "mappedFileSizeCommitLog";
    private static final String OTHER_GROUP = "broker-b";

    private final OperatedGroup group;
    private final TestCluster cluster;
    private final Applications applications;
    private final GroupCheck check;

    Mistakes(OperatedGroup group, Applications applications, GroupCheck check) {
        this.group = group;
        this.cluster = group.cluster();
        this.applications = applications;
        this.check = check;
    }

    void startResized(Broker broker, int choice) throws IOException {
        // The difference shows only at the end of a file.
        applications.fillFile();
        broker.configure(FILE_SIZE, Integer.toString(choice % 2 == 0 ? FILE_BYTES * 4 : FILE_BYTES / 2));
        group.start(broker);
        check.awaitOkOrCause(broker, Pattern.compile(FILE_SIZE + "=" + FILE_BYTES));
        broker.close();
        broker.configure(FILE_SIZE, Integer.toString(FILE_BYTES));
        group.start(broker);
    }

    void startAtLastFile(Broker broker) throws IOException {
        applications.fillFile();
        broker.configure("syncFromLastFile", "true");
        group.start(broker);
        boolean ok = check.awaitOkOrCause(broker, Pattern.compile("\"lacksBacklog\" : true"));
        broker.configure("syncFromLastFile", "false");
        if (!ok) {
            rebuild(broker);
        }
    }

    /** The other group has the same epoch, topic and message size, so that only the messages tell the logs apart. */
    void rename() throws IOException {
        Broker broker = group.newBroker();
        broker.configure("brokerName", OTHER_GROUP);
        broker.start();
        QueueClient client = new QueueClient(cluster.folder(), broker.address());
        cluster.await("the other group has a message", WITHIN_SECONDS, () -> {
            client.createTopic("t0", List.of());
            return client.send("t0", List.of("other"), Applications.BODY_BYTES, List.of()) >= 0;
        });
        broker.close();
        filesOf(broker).deleteIdentity();
        broker.configure("brokerName", cluster.groupName());
        group.start(broker);
        if (!check.awaitOkOrCause(broker, Pattern.compile("another history"))) {
            rebuild(broker);
        }
    }

    /** The original hangs until the controller calls it dead, which is the copy's chance, and then becomes master. */
    void cloneStore(Broker original) throws IOException {
        long id = original.id().orElseThrow();
        Broker copy = group.newBroker();
        group.snapshot(original, filesOf(copy));
        copy.start();
        cluster.await("the copy is rejected", WITHIN_SECONDS, () -> copy.hasLogged("BROKER_ID_TAKEN"));
        original.process().freeze();
        cluster.awaitGroup(
                "the original no longer counts as alive",
                WITHIN_SECONDS,
                view -> !OperatedGroup.isAlive(original, view));
        applications.offer(copy);
        check.awaitCorrect();
        original.process().thaw();
        cluster.awaitGroup(
                "the id is in sync again",
                WITHIN_SECONDS,
                view -> view.alive().contains(id) && view.inSync().contains(id));
        group.switchOver(original);
        applications.offer(original);
        applications.offer(copy);
        check.awaitCorrect();
        copy.close();
    }

    private void rebuild(Broker broker) throws IOException {
        group.kill(broker);
        filesOf(broker).emptyExceptIdentity();
        group.start(broker);
    }
}
