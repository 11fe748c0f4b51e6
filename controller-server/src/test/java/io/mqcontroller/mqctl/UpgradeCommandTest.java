package io.mqcontroller.mqctl;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mqcontroller.proto.controller.StatusCode;
import io.mqcontroller.wire.client.FakeController;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Stores and configurations of brokers that are stopped; running ones are asked by the integration tests. */
@Tag("extended")
class UpgradeCommandTest {
    private final CtlHarness ctl = new CtlHarness(request -> FakeController.status(StatusCode.OK, ""));
    private final BrokerStoreFiles log = new BrokerStoreFiles().messages(100, "order ");

    @TempDir
    Path folder;

    private Path ready;

    @BeforeEach
    void writeAConfigurationThatIsRight() throws IOException {
        ready = Files.writeString(folder.resolve("new.conf"), """
                brokerName=broker-a
                enableControllerMode=true
                controllerAddr=10.0.0.1:9877
                mappedFileSizeCommitLog=4096
                """);
    }

    @AfterEach
    void stop() {
        ctl.close();
    }

    private String conf(String name, Path store, String... lines) throws IOException {
        String text = "brokerName=broker-a\nstorePathRootDir=" + store + "\n" + String.join("\n", lines) + "\n";
        return Files.writeString(folder.resolve(name), text).toString();
    }

    private int check(Object... names) {
        String[] command = new String[names.length + 4];
        command[0] = "upgrade";
        command[1] = "check";
        for (int i = 0; i < names.length; i++) {
            command[i + 2] = names[i].toString();
        }
        command[names.length + 2] = "--new";
        command[names.length + 3] = ready.toString();
        return ctl.run(command);
    }

    private void assertSays(String text) {
        assertTrue(ctl.output().contains(text), ctl.output());
    }

    @Test
    void aSettingThatClientsWouldNoticeStopsTheMigrationUnlessItIsAccepted() throws IOException {
        String old =
                conf("a.conf", log.writeTo(folder.resolve("master")), "aclEnable=true", "enablePropertyFilter=True");

        assertEquals(4, check(old));
        assertSays("acl is \"none\", but was \"1.0\"");
        assertSays("enablePropertyFilter is \"false\", but was \"true\"");
        assertEquals(0, check(old, "--accept-settings=acl,enablePropertyFilter"), ctl.output());
    }

    @Test
    void anAlignedPairIsReady() throws IOException {
        Path master = log.writeTo(folder.resolve("master"));
        Path slave = log.writeTo(folder.resolve("slave"));

        int code = check(conf("a.conf", master, "brokerRole=ASYNC_MASTER"), conf("b.conf", slave, "brokerRole=SLAVE"));

        assertSays("both commit logs end at " + log.end() + "; start either broker first");
        assertEquals(0, code, ctl.output());
    }

    @Test
    void theLongerLogIsToBeStartedFirstAndWhatWouldBeLostIsSaid() throws IOException {
        long before = log.end();
        Path slave = log.writeTo(folder.resolve("slave"));
        Path master = log.messages(20, "late ").writeTo(folder.resolve("master"));

        assertEquals(4, check(slave, master));

        assertSays("the commit log of " + master + " is longer by " + (log.end() - before) + " bytes");
        assertSays("would be lost if " + slave + " were started first");
        check(slave, master, "-o", "json");
        assertSays("\"startFirst\" : \"" + master + "\"");
        assertSays("\"apartBytes\" : " + (log.end() - before));
    }

    @Test
    void aMessageOfWhichASlaveHasOnlyAPartDoesNotCount() throws IOException {
        long before = log.end();
        log.messages(1, "cut ".repeat(20));
        Path slave = log.writeTo(folder.resolve("slave"), (int) log.end() - 30);

        check(slave);

        assertSays("the commit log spans offsets 0 to " + before);
    }

    @Test
    void logsOfEqualLengthWithOtherMessagesAreTold() throws IOException {
        Path one = log.writeTo(folder.resolve("one"));
        Path other = new BrokerStoreFiles().messages(100, "other ").writeTo(folder.resolve("other"));

        assertEquals(4, check(one, other));

        assertSays("the commit logs diverge before");
    }

    @Test
    void aStoreOfDledgerModeIsNoWayIn() throws IOException {
        Path store = folder.resolve("store");
        Files.createDirectories(store.resolve("dledger-n0"));

        assertEquals(4, check(store));

        assertSays("mqctl group retire");
    }

    @Test
    void inSyncReplicasIsNoSubstituteForAllAck() throws IOException {
        Path store = log.writeTo(folder.resolve("store"));
        Files.writeString(ready, Files.readString(ready) + "\ninSyncReplicas=2\nallAckInSyncStateSet=false\n");
        check(conf("a.conf", store));
        assertSays("inSyncReplicas=2 without all-ack is unsafe");

        Files.writeString(ready, Files.readString(ready).replace("SyncStateSet=false", "SyncStateSet=true"));
        check(conf("a.conf", store));
        assertFalse(ctl.output().contains("unsafe"), ctl.output());
    }

    @Test
    void aSyncMasterLosesItsGuaranteeOnlyWithoutTheAgentOrByChoice() throws IOException {
        String old = conf("a.conf", log.writeTo(folder.resolve("store")), "brokerRole=SYNC_MASTER");
        String onlyWithoutAgent = "under RocketMQ's own launcher, SYNC_MASTER has no effect";

        check(old);
        assertSays(onlyWithoutAgent);
        ctl.run("upgrade", "check", old);
        assertSays(onlyWithoutAgent);

        Files.writeString(ready, Files.readString(ready) + "allAckInSyncStateSet=false\n");
        check(old);
        assertSays("SYNC_MASTER has no effect");
        assertFalse(ctl.output().contains(onlyWithoutAgent), ctl.output());
    }

    @Test
    void whatTheNewConfigurationLacksIsTold() throws IOException {
        Path store = log.writeTo(folder.resolve("store"));
        ready = Files.writeString(
                folder.resolve("new.conf"),
                "brokerName=broker-b\nbrokerRole=SYNC_MASTER\nmapedFileSizeCommitLog=4096\nhaMasterAddress=h:1\n"
                        + "brokerPermission=4\naclEnable=true\n");

        assertEquals(4, check(conf("a.conf", store)));

        assertSays("set enableControllerMode=true");
        assertSays("set controllerAddr=");
        assertSays("set mappedFileSizeCommitLog=4096");
        assertSays("mapedFileSizeCommitLog, as the key is called up to 4.3, is ignored");
        assertSays("set brokerName=broker-a");
        assertSays("set allAckInSyncStateSet=true");
        assertSays("remove brokerPermission");
        assertSays("move to ACL 2.0");
        assertSays("no longer needed: brokerRole, haMasterAddress; the controllers");
    }

    @Test
    void whatOnlyRocketMqsLauncherMisreadsIsAToDo() throws IOException {
        Path store = log.writeTo(folder.resolve("store"));
        Files.writeString(ready, """
                brokerName = broker-a
                enableControllerMode = true # why
                ControllerAddr = 10.0.0.1:9877
                mapedFileSizeCommitLog = 4096
                """);

        assertEquals(1, check(conf("a.conf", store)), ctl.output());

        assertSays("read different values for controllerAddr, enableControllerMode;");
        assertSays("under RocketMQ's own launcher, the file does not enable controller mode");
        assertSays("under RocketMQ's own launcher, the file has no controller addresses");
        assertSays("under RocketMQ's own launcher, the file sets the commit log file size to 1073741824 bytes");
    }

    @Test
    void aDifferenceThatFailsNoCheckIsOnlyNamed() throws IOException {
        Path store = log.writeTo(folder.resolve("store"));
        Files.writeString(ready, Files.readString(ready) + "deleteWhen = \"04\"\n");

        assertEquals(0, check(conf("a.conf", store)), ctl.output());

        assertSays("read different values for deleteWhen;");
    }

    @Test
    void theStoreOfABrokerWithTheAgentIsFoundAsItsLauncherFindsIt() throws IOException {
        Path store = log.writeTo(folder.resolve("store"));
        Path epochs = Files.createFile(folder.resolve("epochs"));
        Path file = Files.writeString(
                folder.resolve("a.conf"),
                "enableControllerMode = true\nstorePathRootDir = \"" + store + "\"\nstorePathEpochFile = " + epochs);

        assertEquals(0, check(file), ctl.errors());

        assertSays("the commit log spans offsets 0 to " + log.end()
                + "; the store has been used in controller mode before");
    }

    @Test
    void aGroupNameThatTheOtherLauncherWouldChangeIsAStop() throws IOException {
        Path store = log.writeTo(folder.resolve("store"));
        String cluster = "brokerClusterName=orders # east\n";
        Files.writeString(ready, Files.readString(ready) + cluster);

        assertEquals(4, check(conf("a.conf", store, cluster)), ctl.output());

        assertSays("brokerClusterName is \"orders\", but was \"orders # east\"");
    }

    @Test
    void aNewFileThatCannotBeReadIsNamed() throws IOException {
        Path store = log.writeTo(folder.resolve("store"));
        Files.writeString(ready, "brokerName=\\uXY\n");

        assertEquals(2, check(store));

        assertTrue(ctl.errors().contains(ready + ": "), ctl.errors());
    }

    @Test
    void oneThatWasNotStoppedInOrderIsToBeLookedAtAgain() throws IOException {
        Path store = log.writeTo(folder.resolve("store"));
        Files.createFile(store.resolve("abort"));

        assertEquals(1, check(store));

        assertSays("to do  " + store + ": the broker is running, or was not stopped gracefully");
    }

    @Test
    void whatIsNoBrokerIsNamed() {
        assertEquals(2, check("nothing"));
        assertTrue(ctl.errors().contains("not a broker.conf, a store directory"), ctl.errors());
        assertEquals(3, check(ctl.controller().endpoint()));
        assertTrue(ctl.errors().contains("cannot read the status of broker"), ctl.errors());
    }
}
