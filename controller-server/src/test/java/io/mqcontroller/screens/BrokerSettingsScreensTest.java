package io.mqcontroller.screens;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mqcontroller.mqctl.MqctlRun;
import io.mqcontroller.proto.controller.ClientFrame;
import io.mqcontroller.proto.controller.NodeKind;
import io.mqcontroller.server.daemon.RawClient;
import io.mqcontroller.server.daemon.TestDaemons;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Changes central settings with {@code mqctl} on real controllers, and reads the result from each screen. */
@NullMarked
@Tag("nightly")
class BrokerSettingsScreensTest {
    @Test
    void everyScreenSaysWhereASettingIsNotEffective(@TempDir Path folder) throws Exception {
        try (ScriptedCluster cluster = new ScriptedCluster(folder)) {
            ScriptedGroup group = addGroup(cluster, "broker-a").agents(3, 2);
            addGroup(cluster, "broker-b").unmodifiedBrokers(2);
            group.brokers.forEach(broker -> report(broker, ""));

            expect(cluster, 4, "config set fileReservedTime 96", "add --cluster NAME");
            expect(cluster, 4, "config set fileReservedTime 96 --cluster D", "the clusters are C", "--new");
            expect(cluster, 2, "config set fileReserveTime 96 --cluster C", "did you mean fileReservedTime?");
            expect(cluster, 2, "config set deleteWhen 03 storePathRootDir /tmp --cluster C", "nothing was changed");
            expect(cluster, 2, "config set deleteWhen 03 maxMessageSize --cluster C", "each key needs one value");
            expect(cluster, 2, "config set deleteWhen 03 --cluster C --group=", "empty name");
            expect(cluster, 2, "config unset deleteWhen", "--cluster NAME or --group GROUP");
            expect(cluster, 2, "config set fileReservedTime 24 --cluster C", "falls from 72 to 24", "--yes");
            expect(cluster, 0, "config set fileReservedTime 24 --cluster C --dry-run", "the change needs --yes");
            expect(cluster, 0, "config show --cluster C", "has no central setting");

            expect(cluster, 0, "config set fileReservedTime 96 --cluster C", "not set -> 96", "3 of 5", "not covered");
            expect(cluster, 0, "config set fileReservedTime 96 --cluster C -o json", "\"changed\" : false");
            expect(cluster, 0, "config set deleteWhen 05 --group C/broker-c --new", "gets its settings when it starts");

            report(group.brokers.get(1), "pending_restart: 'flushDiskType'");
            report(group.brokers.get(2), "rejected { key: 'enableLmqStats' reason: 'this release lacks it' }");
            expect(
                    cluster,
                    1,
                    "config set flushDiskType sync_flush enableLmqStats true fileReservedTime 120 --group broker-a",
                    "needs a restart for flushDiskType",
                    "rejects enableLmqStats: this release lacks it",
                    "roll --pending-restart");
            expect(cluster, 0, "config show --cluster C", "96", "120", "SYNC_FLUSH", "(unauthenticated)");
            expect(cluster, 0, "config show file --group broker-a -o json", "\"value\" : \"120\"", "PENDING_RESTART");
            expect(cluster, 0, "status", "(restart pending)", "(setting rejected)", "config show --cluster C");
            expect(cluster, 0, "group describe broker-a", "waits for a restart of replica 2", "rejected by replica 3");
            expect(cluster, 0, "events", "fileReservedTime of cluster C was set to 96 (operator from 127.");
            assertTrue(cluster.mqctl("doctor").out().contains("waits for a restart of replica 2"));
            await().atMost(ScriptedCluster.PATIENCE)
                    .until(() -> cluster.controllers
                            .page(cluster.leader(), "/metrics")
                            .contains("reason=\"RESTART_PENDING\"} 1"));

            cluster.controllers.stop(cluster.leader());
            cluster.awaitLeader();
            expect(cluster, 2, "config unset fileReservedTime --group broker-a", "falls from 120 to 96");
            expect(cluster, 0, "config unset fileReservedTime --group broker-a --yes --wait 1m", "120 -> not set");
        }
    }

    @Test
    void aStartingBrokerLearnsWhetherTheAuthorWasAuthenticated(@TempDir Path folder) throws Exception {
        String secret = "a-secret-of-this-test";
        Path secretFile = Files.writeString(Files.createTempFile(folder, "secret", ""), secret);
        String user = "initAuthenticationUser={\"username\":\"ann\",\"password\":\"" + secret + "\"}";
        try (TestDaemons controllers = new TestDaemons(folder, List.of("127.0.0.1"), user)) {
            String scope = " --cluster C --timeout 1m --endpoints 127.0.0.1:"
                    + controllers.address(0).getPort();
            String login = " --user ann --secret-file " + secretFile;
            expect(folder, 0, "config set maxMessageSize 8388608 --new" + scope);
            expect(folder, 0, "config set deleteWhen 03" + scope + login);
            expect(folder, 4, "config unset deleteWhen" + scope);

            try (RawClient agent = RawClient.greet(controllers.address(0), "127.0.0.1", NodeKind.AGENT)) {
                ClientFrame.Builder request = ClientFrame.newBuilder();
                request.getCentralSettingsBuilder()
                        .getGroupBuilder()
                        .setCluster("C")
                        .setBrokerName("new");
                assertEquals(
                        List.of("deleteWhen ann true", "maxMessageSize 127.0.0.1 false"),
                        agent.call(request).getCentralSettings().getSettings().getSettingsList().stream()
                                .map(one -> one.getKey() + " " + one.getAuthor() + " " + one.getAuthenticated())
                                .toList());
            }
        }
    }

    private static void expect(Path home, int exitCode, String command) {
        MqctlRun run = MqctlRun.of(home, (Object[]) command.split(" "));
        assertEquals(exitCode, run.exitCode(), run::text);
    }

    private static ScriptedGroup addGroup(ScriptedCluster cluster, String name) {
        ScriptedGroup group = new ScriptedGroup(cluster, name, new Random(1));
        cluster.groups.add(group);
        return group;
    }

    private static void report(ScriptedBroker broker, String fields) {
        ((ScriptedAgent) broker).report("status { settings { " + fields + " } }");
        broker.beat();
    }

    private static void expect(ScriptedCluster cluster, int exitCode, String command, String... parts) {
        ScriptedCluster.Output output = cluster.mqctl(command.split(" "));
        assertEquals(exitCode, output.exitCode(), output::toString);
        for (String part : parts) {
            assertTrue((output.out() + output.err()).contains(part), () -> part + " is not in " + output);
        }
    }
}
