package io.mqcontroller.server.daemon;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mqcontroller.compatibility.Tree;
import io.mqcontroller.controller.config.ConfigLoader;
import io.mqcontroller.controller.config.ControllerConfig;
import io.mqcontroller.controller.config.InvalidConfigException;
import io.mqcontroller.controller.config.Settings;
import io.mqcontroller.controller.history.EventHistory;
import io.mqcontroller.controller.state.BrokerGroup;
import io.mqcontroller.controller.state.BrokerId;
import io.mqcontroller.controller.state.ClusterMetadata;
import io.mqcontroller.controller.state.GroupKey;
import io.mqcontroller.controller.state.MessageLoss;
import io.mqcontroller.controller.state.Truncation;
import io.mqcontroller.controller.status.StateMessages;
import io.mqcontroller.mqctl.snapshot.ClusterSnapshot;
import io.mqcontroller.mqctl.store.StoreImage;
import io.mqcontroller.proto.controller.Event;
import io.mqcontroller.raft.compatibility.GoldenFiles;
import io.mqcontroller.raft.compatibility.ReleasedFiles;
import io.mqcontroller.raft.core.Configuration;
import io.mqcontroller.raft.core.RaftCore;
import io.mqcontroller.raft.core.RaftStatus;
import io.mqcontroller.raft.core.RecoveredState;
import io.mqcontroller.raft.log.DiskReserve;
import io.mqcontroller.raft.log.SelfRepairingLogStore;
import io.mqcontroller.raft.node.RaftNodeConfig;
import io.mqcontroller.wire.client.CallException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Opens the controller stores and snapshot files of every release offline, and compares them with what that release reported. */
@NullMarked
class ReleasedStoresTest {
    private static final List<String> CONTROLLERS = List.of("n1", "n2", "n3");

    /** Controller stores of 0.5.0 with format 8 in their snapshots, and in the records behind them. */
    private static final String LIFECYCLES = "0.5.0-lifecycles";

    static Stream<ReleasedFiles> releases() {
        return Stream.of("0.1.0", "0.2.0", "0.3.0", "0.4.0", "0.5.0", LIFECYCLES, "0.6.0", "0.7.0")
                .map(ReleasedFiles::new);
    }

    @ParameterizedTest
    @MethodSource("releases")
    void storesAndSnapshotHaveTheGroupsAndMembers(ReleasedFiles files, @TempDir Path directory) throws Exception {
        files.unpackControllers(directory);
        Set<String> groups = reportedGroups(Tree.parse(files.read("groups.json")));
        Tree nodes = Tree.parse(files.read("nodes.json"));

        Path snapshot = Files.write(directory.resolve("state.snapshot"), files.read("state.snapshot"));
        assertEquals(groups, storedGroups(ClusterSnapshot.read(snapshot).state().metadata()));
        for (String id : CONTROLLERS) {
            ControllerConfig config = configOf(directory, id);
            assertEquals(groups, storedGroups(replayWholeLog(config)), id);
            assertMembers(nodes, statusAtStart(config));
        }
    }

    /** The controller n0 was stopped before its removal. */
    @Test
    void theStoreOfAFormerMemberOpensWithItsLastMembers(@TempDir Path directory) throws Exception {
        new ReleasedFiles("0.1.0").unpackControllers(directory);
        ControllerConfig config = configOf(directory, "n0");

        assertEquals(
                "[n0, n1, n2, n3]",
                statusAtStart(config).configuration().members().keySet().toString());
        assertEquals(82, replayWholeLog(config).groups().size());
    }

    /** The store of n3 has no such change. */
    @ParameterizedTest
    @CsvSource({"n1, false", "n2, false", "n3, true"})
    void aKeyThatWasChangedAtRunTimeOverridesTheFile(String id, boolean unclean, @TempDir Path directory)
            throws Exception {
        new ReleasedFiles("0.1.0").unpackControllers(directory);
        Files.writeString(
                directory.resolve(id + "/controller.conf"),
                "enableElectUncleanMaster=true\n",
                StandardOpenOption.APPEND);

        assertEquals(unclean, configOf(directory, id).get(Settings.UNCLEAN));
    }

    @Test
    void lifecyclesAreReadFromSnapshotsAndRecords(@TempDir Path directory) throws Exception {
        ReleasedFiles files = new ReleasedFiles(LIFECYCLES);
        files.unpackControllers(directory);
        Path snapshot = Files.write(directory.resolve("state.snapshot"), files.read("state.snapshot"));
        ClusterMetadata saved = ClusterSnapshot.read(snapshot).state().metadata();

        assertEquals("retiring retired adding", phases(saved));
        for (String id : CONTROLLERS) {
            ControllerConfig config = configOf(directory, id);
            assertEquals(
                    "serving retired serving",
                    phases(StoreImage.read(config).base().metadata()),
                    id);
            assertEquals(saved.lifecycles(), replayWholeLog(config).lifecycles(), id);
        }
    }

    private static String phases(ClusterMetadata metadata) {
        return Stream.of("a", "old", "new")
                .map(name ->
                        metadata.lifecycleOf(new GroupKey("c", name)).phase().code())
                .collect(Collectors.joining(" "));
    }

    /** Earlier releases saved no history. */
    @ParameterizedTest
    @ValueSource(strings = {"0.3.0", "0.4.0", "0.5.0", "0.6.0", "0.7.0"})
    void theHistoryIsRestored(String release, @TempDir Path directory) throws Exception {
        new ReleasedFiles(release).unpackControllers(directory);
        List<String> facts = new ArrayList<>();
        for (String id : CONTROLLERS) {
            ControllerConfig config = configOf(directory, id);
            EventHistory history = new EventHistory(100);
            try (SelfRepairingLogStore store = open(config)) {
                HistoryFile.read(config.store(), store.knownStores().ownNumber(), history);
            }
            assertFalse(history.all().isEmpty(), id);
            history.all()
                    .forEach(event ->
                            facts.add(id + " " + Instant.ofEpochMilli(event.getAtWallMs()) + " " + describe(event)));
        }
        GoldenFiles.assertStored("history-of-" + release, facts);
    }

    private static String describe(Event event) {
        return line(
                event.getIndex(),
                event.getKind().name(),
                event.getCauseCode(),
                event.hasGroup() ? StateMessages.keyOf(event.getGroup()).toString() : "-",
                "master",
                event.getMaster() == 0 ? null : event.getMaster(),
                "epoch",
                event.getMasterEpoch(),
                "set",
                ids(new TreeSet<>(
                        event.getSyncStateSetList().stream().map(BrokerId::new).toList())),
                "epoch",
                event.getSyncStateSetEpoch());
    }

    private static ControllerConfig configOf(Path directory, String id) throws InvalidConfigException {
        return ConfigLoader.loadWithoutTls(directory.resolve(id + "/controller.conf"), Map.of(), directory.toString());
    }

    /** A follower's stored commit index may lag. A leader tells it the rest after the start. */
    private static ClusterMetadata replayWholeLog(ControllerConfig config) throws CallException {
        StoreImage image = StoreImage.read(config);
        RecoveredState log = image.recovered();
        long last = log.entries().get(log.entries().size() - 1).index();
        RecoveredState committed = new RecoveredState(
                log.hardState().withCommitIndex(last), log.snapshot(), log.sessions(), log.entries());
        return new StoreImage(committed, image.base()).state().metadata();
    }

    private static SelfRepairingLogStore open(ControllerConfig config) throws IOException {
        return ControllerStore.open(config, new DiskReserve(config.store(), 0));
    }

    private static RaftStatus statusAtStart(ControllerConfig config) throws IOException {
        try (SelfRepairingLogStore store = open(config)) {
            RaftNodeConfig node = SettingsOf.raftNode(config, ControllerStore.firstMembers(config, store));
            return new RaftCore(node.settings(), store.recover(), new Random(0)).status();
        }
    }

    private static void assertMembers(Tree reported, RaftStatus status) {
        Configuration stored = status.configuration();
        assertEquals(
                reported.get("members").items().stream()
                        .map(member -> line(member.get("id"), member.get("part"), member.get("address")))
                        .toList(),
                stored.members().values().stream()
                        .map(member ->
                                line(member.id(), stored.isVoter(member.id()) ? "voter" : "learner", member.address()))
                        .toList());
        assertEquals(
                line(reported.get("removed"), reported.get("configurationIndex")),
                line(stored.removed(), status.configurationIndex()));
        // An election may have begun while the controllers were stopped one by one.
        assertTrue(status.term() >= Long.parseLong(reported.get("term").toString()), status::toString);
    }

    private static Set<String> reportedGroups(Tree list) {
        Set<String> lines = new TreeSet<>();
        for (Tree group : list.get("groups").items()) {
            String name = group.get("cluster") + "/" + group.get("group");
            lines.add(line(
                    name, members(group, "master", "masterEpoch", "syncStateSet", "syncStateSetEpoch", "everElected")));
            for (Tree replica : group.get("replicas").items()) {
                lines.add(line(name, "replica", members(replica, "id", "address", "agent", "drained")));
            }
            for (Tree loss : group.get("losses").items()) {
                lines.add(line(
                        name,
                        "loss",
                        members(
                                loss,
                                "replica",
                                "id",
                                "state",
                                "bytes",
                                "messages",
                                "firstStored",
                                "lastStored",
                                "directory")));
            }
        }
        return lines;
    }

    private static Set<String> storedGroups(ClusterMetadata metadata) {
        Set<String> lines = new TreeSet<>();
        for (BrokerGroup group : metadata.groups().values()) {
            String name = group.key().cluster() + "/" + group.key().brokerName();
            lines.add(line(
                    name,
                    group.master().map(BrokerId::value).orElse(null),
                    group.masterEpoch(),
                    ids(group.syncStateSet().members()),
                    group.syncStateSet().epoch(),
                    group.everElected()));
            group.replicas()
                    .forEach((id, replica) -> lines.add(
                            line(name, "replica", id.value(), replica.address(), replica.agent(), replica.drained())));
            group.losses().forEach(loss -> lines.add(line(name, "loss", describe(loss))));
        }
        return lines;
    }

    private static String describe(MessageLoss loss) {
        Truncation saved = loss.truncation().orElseThrow();
        return line(
                loss.replica().value(),
                loss.id(),
                loss.state().name().toLowerCase(Locale.ROOT),
                loss.bytes(),
                saved.messages() - saved.resentMessages(),
                Instant.ofEpochMilli(saved.firstStoredWallMs()),
                Instant.ofEpochMilli(saved.lastStoredWallMs()),
                saved.directory());
    }

    private static List<Long> ids(Set<BrokerId> members) {
        return members.stream().map(BrokerId::value).toList();
    }

    private static String members(Tree object, String... names) {
        return line(Stream.of(names).map(object::get).toArray());
    }

    private static String line(@Nullable Object... values) {
        return Arrays.stream(values).map(String::valueOf).collect(Collectors.joining(" "));
    }
}
