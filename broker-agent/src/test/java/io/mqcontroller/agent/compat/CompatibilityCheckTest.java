package io.mqcontroller.agent.compat;

import static java.lang.classfile.ClassFile.ACC_ABSTRACT;
import static java.lang.classfile.ClassFile.ACC_FINAL;
import static java.lang.classfile.ClassFile.ACC_PRIVATE;
import static java.lang.classfile.ClassFile.ACC_PUBLIC;
import static java.lang.classfile.ClassFile.ACC_STATIC;
import static java.lang.classfile.ClassFile.ACC_SYNCHRONIZED;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import io.mqcontroller.agent.compat.linkage.ClassFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Checks the table against the release that the agent is compiled with, and against changes of it. */
@Tag("extended")
class CompatibilityCheckTest {
    private static final RocketMqRelease RELEASE = RocketMqRelease.OLDEST_SUPPORTED;
    private static final String HA_SERVICE = "store/ha/autoswitch/AutoSwitchHAService";

    /** Also fails for an override that is not in the table. */
    @Test
    void theUnchangedReleaseResolves() {
        assertEquals(RELEASE, RocketMqRelease.running());
        assertEquals(List.of(), problems(new DoctoredRelease(), RELEASE));
    }

    static Stream<Arguments> changes() {
        return Stream.of(
                arguments(
                        "field EpochFileCache AutoSwitchHAService.epochCache is missing",
                        new DoctoredRelease().without(HA_SERVICE, "epochCache")),
                arguments(
                        "field long TimerMessageStore.currWriteTimeMs is missing",
                        new DoctoredRelease()
                                .without("store/timer/TimerMessageStore", "currWriteTimeMs")
                                .with("store/timer/TimerMessageStore", ACC_PRIVATE, "currWriteTimeMs", "I", null)),
                arguments(
                        "method void DefaultMessageStore.truncateDirtyFiles(long) is not accessible",
                        new DoctoredRelease()
                                .withAccess("store/DefaultMessageStore", "truncateDirtyFiles", ACC_PRIVATE)),
                arguments(
                        "method void TimerMessageStore.syncLastReadTimeMs() is missing",
                        new DoctoredRelease().without("store/timer/TimerMessageStore", "syncLastReadTimeMs")),
                arguments(
                        "method void TimerMessageStore.syncLastReadTimeMs() is static",
                        new DoctoredRelease()
                                .withAccess(
                                        "store/timer/TimerMessageStore",
                                        "syncLastReadTimeMs",
                                        ACC_PUBLIC | ACC_STATIC)),
                arguments(
                        "method TopicConfig TopicConfigManager.selectTopicConfig(String) is missing",
                        new DoctoredRelease().without("broker/topic/TopicConfigManager", "selectTopicConfig")),
                arguments(
                        "method long AutoSwitchHAService.computeConfirmOffset() is missing, so its override in"
                                + " ConfirmedHaService would never be called",
                        new DoctoredRelease().without(HA_SERVICE, "computeConfirmOffset")),
                arguments(
                        "method void CommitLogDispatcher.dispatch(DispatchRequest) is missing, so its override in ",
                        new DoctoredRelease().without("store/CommitLogDispatcher", "dispatch")),
                arguments(
                        "method long AutoSwitchHAService.truncateInvalidMsg() is final",
                        new DoctoredRelease().withAccess(HA_SERVICE, "truncateInvalidMsg", ACC_PUBLIC | ACC_FINAL)),
                arguments(
                        "method void AutoSwitchHAService.disconnectRemovedSlaves() would be overridden by accident",
                        new DoctoredRelease().with(HA_SERVICE, ACC_PUBLIC, "disconnectRemovedSlaves", "()V", null)),
                arguments(
                        "method void PutMessageHook.afterPut() is abstract, and PermitHook lacks it",
                        new DoctoredRelease()
                                .with("store/hook/PutMessageHook", ACC_PUBLIC | ACC_ABSTRACT, "afterPut", "()V", null)),
                arguments(
                        "class org.apache.rocketmq.broker.processor.PopReviveService is missing",
                        new DoctoredRelease().withoutClass("broker/processor/PopReviveService")),
                arguments(
                        "the call of putMessageToSpecificQueue is missing in PopReviveService",
                        new DoctoredRelease().withoutCode("broker/processor/PopReviveService")),
                arguments(
                        "constant ConsumeQueue.CQ_STORE_UNIT_SIZE is 28, not 20",
                        new DoctoredRelease()
                                .without("store/ConsumeQueue", "CQ_STORE_UNIT_SIZE")
                                .with("store/ConsumeQueue", ACC_STATIC, "CQ_STORE_UNIT_SIZE", "I", 28)),
                arguments(
                        "request code 19050 of the agents is taken by NEW_REQUEST",
                        new DoctoredRelease()
                                .with("remoting/protocol/RequestCode", ACC_STATIC, "NEW_REQUEST", "I", 19_050)));
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("changes")
    void aChangeIsNamed(String expected, DoctoredRelease release) {
        List<String> problems = problems(release, RELEASE);
        assertTrue(problems.stream().anyMatch(problem -> problem.startsWith(expected)), problems::toString);
    }

    @Test
    void aMemberIsRequiredOnlyOfReleasesThatNeedItsWorkaround() {
        DoctoredRelease release =
                new DoctoredRelease().without("broker/BrokerController", "transactionMetricsFlushService");
        String missing =
                "field TransactionMetricsFlushService BrokerController.transactionMetricsFlushService is missing";

        assertEquals(List.of(missing), problems(release, RELEASE));
        assertFalse(problems(release, new RocketMqRelease(5, 5, 1)).contains(missing));
    }

    @Test
    void anOptimisationThatTheReleaseBreaksIsSkippedWithAWarning() {
        Compatibility found = CompatibilityCheck.of(
                new DoctoredRelease()
                        .without("store/timer/TimerWheel", "mappedByteBuffer")
                        .without("store/timer/TimerWheel", "getAllNum")
                        .without("store/CommitLog", "flushManager"),
                RELEASE);
        found.require(Set.of(Feature.GUARANTEES, Feature.COMPACTION));
        assertEquals(2, found.warnings().size(), found::toString);
        assertTrue(found.lacks(Feature.BULK_WHEEL_FLUSH) && found.lacks(Feature.FLUSH_ON_DEMAND));
    }

    @Test
    void aFeatureThatIsSwitchedOffNeedsNothing() {
        Compatibility found = CompatibilityCheck.of(
                new DoctoredRelease()
                        .without("store/kv/CompactionLog", "doCompaction")
                        .without("store/kv/CompactionStore", "doDispatch"),
                RELEASE);
        found.require(Set.of(Feature.GUARANTEES, Feature.QUEUES_IN_ROCKSDB));
        IllegalArgumentException rejection =
                assertThrows(IllegalArgumentException.class, () -> found.require(Set.of(Feature.COMPACTION)));
        assertTrue(rejection.getMessage().contains("starts with enableCompaction=false"), rejection::getMessage);
    }

    @Test
    void onlyTheMethodsThatDifferAreListedAsChanged() {
        List<String> before = AssumedMethods.lines(new DoctoredRelease(), RELEASE);
        List<String> after = new ArrayList<>(AssumedMethods.lines(
                new DoctoredRelease()
                        .with(HA_SERVICE, ACC_PRIVATE, "added", "I", null)
                        .withAccess(HA_SERVICE, "truncateInvalidMsg", ACC_PUBLIC | ACC_SYNCHRONIZED),
                RELEASE));
        after.removeAll(before);
        assertEquals(1, after.size(), after::toString);
        assertTrue(after.get(0).startsWith("AutoSwitchHAService.truncateInvalidMsg() "));
    }

    private static List<String> problems(DoctoredRelease changed, RocketMqRelease release) {
        return CompatibilityCheck.of(changed, release).gaps().stream()
                .map(Compatibility.Gap::text)
                .toList();
    }

    /** The compiler copies a constant and leaves no reference in the class file, so only the sources show its use. */
    @Test
    void everyConstantOfRocketMqThatTheAgentUsesHasARow() throws IOException {
        Path agent = Path.of("src/main/java/io/mqcontroller/agent");
        Set<String> used = new TreeSet<>();
        try (Stream<Path> files = Files.walk(agent)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                used.addAll(constantsIn(Files.readString(file)));
            }
        }
        assertTrue(used.contains("SEND_MESSAGE"), used::toString);
        String table = Files.readString(agent.resolve("compat/CompatibilityTable.java"));
        used.removeIf(name -> table.contains('"' + name + '"'));
        assertEquals(Set.of(), used);
    }

    private static List<String> constantsIn(String source) {
        ClassFiles files = new ClassFiles(CompatibilityCheckTest.class.getClassLoader());
        Set<String> words = new TreeSet<>(Pattern.compile("\\b[A-Z][A-Z_0-9]+\\b")
                .matcher(source)
                .results()
                .map(MatchResult::group)
                .toList());
        return Pattern.compile("import (?:static )?(org\\.apache\\.rocketmq[.a-z]*\\.[A-Z]\\w*)")
                .matcher(source)
                .results()
                .flatMap(type -> files.declaredMembers(type.group(1).replace('.', '/')).stream())
                .filter(member -> member.constant().isPresent() && words.contains(member.name()))
                .map(member -> member.name())
                .toList();
    }
}
