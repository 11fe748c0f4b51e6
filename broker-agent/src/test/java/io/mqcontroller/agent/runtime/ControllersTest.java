package io.mqcontroller.agent.runtime;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mqcontroller.agent.core.ControllerList;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Properties;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ControllersTest {
    private static final List<String> SEEDS = List.of("h1:9877", "h2:9877");
    private static final List<String> MEMBERS = List.of("h2:9877", "h3:9877");

    private final AtomicReference<String> configured = new AtomicReference<>("h1:9877;h2:9877");

    @TempDir
    Path store;

    private Controllers start(boolean lookUp) {
        return new Controllers(configured::get, lookUp, store);
    }

    private void remember(boolean direct) throws IOException {
        Controllers controllers = start(false);
        assertTrue(controllers.learn(new ControllerList("c", MEMBERS, direct)));
        controllers.save();
    }

    @Test
    void theNextProcessPrefersTheMembersAndItsCompanionDialsNoFormerOne() throws IOException {
        remember(true);
        Properties conf = new Properties();
        conf.setProperty("controllerAddr", "h2:9877; h1:9877");
        conf.setProperty("storePathRootDir", store.toString());
        Controllers controllers = Controllers.of(conf);

        assertEquals(List.of("h2:9877", "h3:9877", "h1:9877"), controllers.addresses());
        assertEquals(MEMBERS, controllers.current());
    }

    @Test
    void membersThatWereNeverReachedComeAfterTheSeeds() throws IOException {
        remember(false);
        assertEquals(List.of("h1:9877", "h2:9877", "h3:9877"), start(false).current());
    }

    @ParameterizedTest
    @CsvSource({"true, h1:9877, c", "true, h3:9877, ''", "false, h1:9877, ''", "false, h3:9877, c"})
    void onlyTheReserveMustBeOfTheKnownCluster(boolean direct, String address, String cluster) throws IOException {
        remember(direct);
        Controllers controllers = start(false);
        assertEquals(SEEDS, controllers.seeds());
        assertEquals(cluster, controllers.hello(address, "v").getHello().getControllerCluster());
    }

    @Test
    void aStartWithOtherSeedsForgetsTheMembersPermanently() throws IOException {
        remember(true);
        configured.set("dr:9877");
        Controllers controllers = start(false);
        assertEquals(List.of("dr:9877"), controllers.addresses());
        assertTrue(Files.exists(store.resolve("controllers")), "reading changes nothing");

        controllers.save();
        configured.set("h1:9877;h2:9877");
        assertEquals(SEEDS, start(false).addresses());
    }

    @Test
    void theListOutlivesAChangeOfTheSeedsThatARestartUndoes() throws IOException {
        Controllers controllers = start(false);
        configured.set("h3:9877");
        controllers.learn(new ControllerList("c", MEMBERS, true));
        controllers.save();

        configured.set("h1:9877;h2:9877");
        assertEquals(MEMBERS, start(false).current());
    }

    @ParameterizedTest
    @CsvSource({"version=1, version=2", "h3:9877, h3", "direct=true, ''", "members=h2:9877, members="})
    void aFileThatIsNotUnderstoodCountsAsAbsent(String text, String replacement) throws IOException {
        remember(true);
        Path file = store.resolve("controllers");
        Files.writeString(file, Files.readString(file).replace(text, replacement));
        assertEquals(SEEDS, start(false).addresses());
    }

    @Test
    void namesAreLeftToWhoeverDialsThem() {
        assertEquals(SEEDS, start(false).seeds());
    }

    @Test
    void changedConfigurationCountsFromTheNextLookOn() {
        Controllers controllers = start(false);
        controllers.seeds();
        configured.set("h3:9877");
        assertEquals(List.of("h3:9877"), controllers.seeds());
    }

    @Test
    void nameOfManyIsLookedUpEachTime() {
        configured.set("localhost:9877");
        Controllers controllers = start(true);
        assertTrue(controllers.seeds().contains("127.0.0.1:9877"), () -> controllers.seeds() + "");
        configured.set("127.0.0.2:9877");
        assertEquals(List.of("127.0.0.2:9877"), controllers.seeds());
    }

    @Test
    void nameThatIsNotKnownNowGivesNothing() {
        configured.set("no-such-host.invalid:9877");
        assertEquals(List.of(), start(true).seeds());
    }
}
