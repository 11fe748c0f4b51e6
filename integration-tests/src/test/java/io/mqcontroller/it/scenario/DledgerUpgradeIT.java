package io.mqcontroller.it.scenario;

import io.mqcontroller.it.broker.Broker;
import io.mqcontroller.it.broker.BrokerKind;
import io.mqcontroller.it.load.Traffic;
import io.mqcontroller.it.operator.AdminTool;
import io.mqcontroller.it.process.Folders;
import io.mqcontroller.it.process.Ports;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** "From DLedger mode" of docs/upgrade.md, by the letter, under a producer and a consumer. */
@Tag("nightly")
class DledgerUpgradeIT extends UpgradeScenario {
    @Test
    void whatWasConsumedIsLeftBehindAndNothingElse() throws IOException {
        Broker dledger = broker(
                VERSION,
                "first",
                Map.of(
                        "enableControllerMode",
                        "false",
                        "brokerId",
                        "0",
                        "brokerRole",
                        "ASYNC_MASTER",
                        "enableDLegerCommitLog",
                        "true",
                        "dLegerGroup",
                        GROUP,
                        "dLegerPeers",
                        "n0-127.0.0.1:" + Ports.free(),
                        "dLegerSelfId",
                        "n0"));
        dledger.start();
        createTopic("orders", dledger);
        Traffic traffic = add(new Traffic(folder, nameServer.address(), "orders"));
        await("messages flow", () -> traffic.acknowledged() > 500);

        AdminTool admin = new AdminTool(VERSION, folder, nameServer.address());
        forbidWrites(dledger);
        await("producers have noticed", traffic::isRefused);
        await("all is consumed", () -> traffic.missing().isEmpty());
        await("all is consumed, as mqadmin sees it", () -> admin.run("consumerProgress", "-g", "reader-of-orders")
                .contains("Diff Total: 0"));
        dledger.process().terminate(60);
        emptyButForTopicsAndGroups(dledger);

        controllers.startAll();
        await("the controller is ready", controllers::isReady);
        Broker first = controlled("first");
        first.use(BrokerKind.WITH_AGENT);
        first.configure("brokerPermission", "4");
        first.start();
        group(view -> view.isMaster(1));
        Pattern atTheBeginning = Pattern.compile("(?m)^orders +" + GROUP + " +[0-9] +0 +0 +0 ");
        await(
                "consumers go on at the beginning of all queues",
                () -> atTheBeginning
                                .matcher(admin.run("consumerProgress", "-g", "reader-of-orders"))
                                .results()
                                .count()
                        == 4);
        setPermission(first, 6);
        withAgent("second");
        group(view -> view.inSync().equals(Set.of(1L, 2L)));
        long before = traffic.acknowledged();
        await("messages flow again", () -> traffic.acknowledged() > before + 300);
        traffic.stopSending();
        await("all that was acknowledged is consumed", () -> traffic.missing().isEmpty());
        traffic.assertNothingLost("DLedger mode of " + VERSION);
    }

    private static void emptyButForTopicsAndGroups(Broker broker) throws IOException {
        Path config = broker.store().resolve("config");
        try (Stream<Path> files = Files.list(config)) {
            files.filter(file -> !Set.of("topics.json", "subscriptionGroup.json")
                            .contains(file.getFileName().toString()))
                    .forEach(Folders::delete);
        }
        try (Stream<Path> parts = Files.list(broker.store())) {
            parts.filter(part -> !part.equals(config)).forEach(Folders::delete);
        }
    }
}
