package io.mqcontroller.controller.config;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mqcontroller.controller.config.LiveConfig.Refused;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LiveConfigTest {
    @TempDir
    Path folder;

    private LiveConfig live;

    @BeforeEach
    void load() throws Exception {
        live = reload("");
    }

    @Test
    void aChangeHoldsAtOnceAndAfterARestart() throws Exception {
        assertEquals(Optional.empty(), live.change(Map.of("enableElectUncleanMaster", "true"), "10.0.0.9:5"));

        assertTrue(live.enableElectUncleanMaster());
        assertTrue(live.effectiveProperties().contains("enableElectUncleanMaster=true\n"));
        assertTrue(reload("").enableElectUncleanMaster());
        assertTrue(reload("").explained().contains("changed at run time"));
    }

    @Test
    void anEmptiedListStaysEmptyAfterARestart() throws Exception {
        String inFile = "trustedHosts=10.0.0.9";
        assertEquals(Optional.empty(), reload(inFile).change(Map.of("trustedHosts", ""), "10.0.0.9:5"));

        assertEquals(HostList.EMPTY, reload(inFile).trustedHosts());
    }

    @Test
    void whoWantsToKnowIsToldWhenTheNewValueHolds() {
        AtomicBoolean seen = new AtomicBoolean();
        live.whenChanged(changed -> seen.set(live.enableElectUncleanMaster()));

        live.change(Map.of("enableElectUncleanMaster", "true"), "10.0.0.9:5");

        assertTrue(seen.get());
    }

    @Test
    void whoWantsToKnowIsToldWhatHasChangedAndWhoAskedForIt() {
        List<LiveConfig.Changed> told = new ArrayList<>();
        live.whenChanged(told::add);

        live.change(Map.of("enableElectUncleanMaster", "true", "notifyBrokerRoleChanged", "true"), "10.0.0.9:5");
        live.change(Map.of("enableElectUncleanMaster", "true"), "10.0.0.9:6");

        assertEquals(1, told.size(), "the same again is no change");
        assertEquals("10.0.0.9:5", told.get(0).by());
        assertEquals(
                Map.of("enableElectUncleanMaster", new LiveConfig.Changed.Values("false", "true")),
                told.get(0).values());
    }

    @Test
    void secretsAreNotShown() {
        assertEquals("(not shown)", LiveConfig.shown("tls.server.keyPassword", "hunter2"));
        assertEquals("(not shown)", LiveConfig.shown("accessToken", "hunter2"));
        assertEquals("true", LiveConfig.shown("notifyBrokerRoleChanged", "true"));
    }

    @Test
    void laterChangesKeepEarlierOnes() throws Exception {
        live.change(Map.of("enableElectUncleanMaster", "true"), "10.0.0.9:5");
        live.change(Map.of("notifyBrokerRoleChanged", "false"), "10.0.0.9:5");

        LiveConfig restarted = reload("");
        assertTrue(restarted.enableElectUncleanMaster());
        assertFalse(restarted.notifyBrokerRoleChanged());
    }

    @Test
    void aKeyThatCantChangeIsRefusedByName() {
        Refused refused = live.change(Map.of("controllerStorePath", "/tmp/elsewhere"), "10.0.0.9:5")
                .orElseThrow();

        assertEquals(Refused.Reason.NOT_CHANGEABLE, refused.reason());
        assertTrue(
                refused.message().startsWith("controllerStorePath cannot be changed at run time"), refused.message());
    }

    @Test
    void aLineBreakInAValueAddsNoKey() throws Exception {
        Optional<Refused> refused =
                live.change(Map.of("groupsWithOneReplica", "a\nenableElectUncleanMaster=true"), "10.0.0.9:5");

        assertFalse(reload("").enableElectUncleanMaster());
        assertEquals(Optional.of(Refused.Reason.BAD_VALUE), refused.map(Refused::reason));
    }

    @Test
    void aKeyOnTheBlackListIsRefused() throws Exception {
        LiveConfig careful = reload("configBlackList=enableElectUncleanMaster\n");

        Refused refused = careful.change(Map.of("enableElectUncleanMaster", "true"), "10.0.0.9:5")
                .orElseThrow();

        assertEquals(Refused.Reason.NOT_CHANGEABLE, refused.reason());
        assertFalse(careful.enableElectUncleanMaster());
    }

    @Test
    void anUnknownKeyIsRefusedWithTheNearestName() {
        Refused refused =
                live.change(Map.of("enableUncleanMaster", "true"), "10.0.0.9:5").orElseThrow();

        assertEquals(Refused.Reason.UNKNOWN_KEY, refused.reason());
        assertTrue(refused.message().contains("enableElectUncleanMaster"), refused.message());
    }

    @Test
    void oneBadValueRefusesTheWholeChange() throws Exception {
        Refused refused = live.change(
                        Map.of("enableElectUncleanMaster", "true", "notifyBrokerRoleChanged", "maybe"), "10.0.0.9:5")
                .orElseThrow();

        assertEquals(Refused.Reason.BAD_VALUE, refused.reason());
        assertFalse(live.enableElectUncleanMaster());
        assertFalse(reload("").enableElectUncleanMaster());
    }

    @Test
    void aValueThatIsAlreadyInForceIsNoChange() {
        assertEquals(Optional.empty(), live.change(Map.of("controllerDLegerGroup", "g"), "10.0.0.9:5"));
        assertFalse(Files.exists(folder.resolve("store")));
    }

    @Test
    void aChangeThatCantBeStoredIsNotMade() throws Exception {
        Files.writeString(folder.resolve("store"), "a file where the folder should be");

        Refused refused = live.change(Map.of("enableElectUncleanMaster", "true"), "10.0.0.9:5")
                .orElseThrow();

        assertEquals(Refused.Reason.NOT_STORED, refused.reason());
        assertFalse(live.enableElectUncleanMaster());
    }

    /** Printed, asked for by mqadmin, compared by mqctl, in messages about mistakes. */
    @Test
    void secretsAreNowhere() throws Exception {
        String secrets = "innerClientAuthenticationCredentials={\"accessKey\":\"inner\",\"secretKey\":\"geheim1\"}\n"
                + "initAuthenticationUser={\"username\":\"alice\",\"password\":\"geheim2\"}\n"
                + "tls.server.keyPassword=geheim3\ntls.client.keyPassword=$geheim4\n";
        LiveConfig loaded = reload(secrets);
        String all = loaded.explained()
                + loaded.effectiveProperties()
                + loaded.shown()
                + loaded.text("initAuthenticationUser")
                + loaded.change(Map.of("initAuthenticationUser", "geheim5"), "10.0.0.9:5");
        assertFalse(all.contains("geheim"), all);
        assertTrue(all.contains("initAuthenticationUser"), all);
        for (String wrong : List.of(
                "initAuthenticationUser=geheim1\n",
                secrets + "initAuthenticationUser={\"username\":\"alice\",\"password\":\"geheim9\"}\n")) {
            InvalidConfigException e = assertThrows(InvalidConfigException.class, () -> reload(wrong));
            assertFalse(e.getMessage().contains("geheim"), e.getMessage());
        }
    }

    private LiveConfig reload(String more) throws Exception {
        Path file = Files.writeString(
                folder.resolve("controller.conf"),
                """
                controllerDLegerGroup=g
                controllerDLegerPeers=n0-127.0.0.1:9877
                controllerDLegerSelfId=n0
                """ + "controllerStorePath=" + folder.resolve("store") + "\n" + more);
        return ConfigLoader.load(Optional.of(file), Map.of(), "/home").live();
    }
}
