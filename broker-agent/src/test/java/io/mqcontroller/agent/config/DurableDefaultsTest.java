package io.mqcontroller.agent.config;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mqcontroller.agent.core.AgentKeys;
import io.mqcontroller.agent.runtime.AgentConfig;
import io.mqcontroller.proto.controller.DurabilitySettings;
import io.mqcontroller.shared.broker.RewrittenFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Properties;
import java.util.stream.Stream;
import org.apache.rocketmq.common.BrokerConfig;
import org.apache.rocketmq.common.MixAll;
import org.apache.rocketmq.remoting.netty.NettyServerConfig;
import org.apache.rocketmq.store.config.MessageStoreConfig;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks that only a line which a person wrote weakens a broker. */
@NullMarked
class DurableDefaultsTest {
    private static final String MINIMAL = """
            enableControllerMode=true
            controllerAddr=127.0.0.1:9877
            rocketmqHome=/opt/rocketmq
            """;
    private static final String WEAKER = """
            allAckInSyncStateSet=false
            flushDiskType=ASYNC_FLUSH
            cleanFileForciblyEnable=true
            """;
    private static final List<String> DURABLE =
            List.of("allAckInSyncStateSet = true", "flushDiskType = SYNC_FLUSH", "cleanFileForciblyEnable = false");

    private final Path file;

    DurableDefaultsTest(@TempDir Path directory) {
        file = directory.resolve("broker.conf");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "allAckInSyncStateSet=\nflushDiskType=\ncleanFileForciblyEnable=",
                "allAckInSyncStateSet=ture\nflushDiskType=SYNC\ncleanFileForciblyEnable=no"
            })
    void unsetAndMisspeltValuesAreDurable(String lines) throws IOException {
        BrokerSettings settings = read(lines);

        assertDurable(true, settings);
        assertTrue(AgentConfig.withoutHost(settings.properties()).get(AgentKeys.FAIL_UNCONFIRMED_SENDS));
    }

    @Test
    void aWrittenLineKeepsItsMeaning() throws IOException {
        BrokerSettings settings = read(WEAKER + "haSendHeartbeatInterval=5000");

        assertDurable(false, settings);
        assertEquals(5000, settings.store().getHaSendHeartbeatInterval());
        assertEquals(List.of(), settings.missingWithoutAgent());
    }

    @ParameterizedTest
    @ValueSource(strings = {"\n", "\r\n"})
    void defaultsThatRocketMqWroteAreUnset(String lineEnd) throws IOException {
        BrokerSettings settings = read(rewritten().replace("\n", lineEnd));

        assertDurable(true, settings);
        assertTrue(RewrittenFile.DEFAULT_LINES.stream()
                .noneMatch(line -> settings.properties().containsKey(line.split("=")[0])));
        assertTrue(settings.notices().toString().contains("flushDiskType=ASYNC_FLUSH"), settings.notices()::toString);
    }

    @Test
    void aPersonsLinesInARewrittenFileCount() throws IOException {
        assertDurable(false, read(rewritten() + WEAKER));
        assertDurable(
                false, read(rewritten().replaceAll("(allAckInSyncStateSet|flushDiskType|ForciblyEnable)=", "$1 = ")));
        assertEquals(
                48,
                read(rewritten().replace("fileReservedTime=72", "fileReservedTime=48"))
                        .store()
                        .configuredRetentionHours());
    }

    @Test
    void thePrintedValuesMeanTheSameAsAFile() throws IOException {
        for (String lines : List.of("", WEAKER + "fileReservedTime=72\nminInSyncReplicas=1")) {
            BrokerSettings settings = read(lines);

            BrokerSettings again = read(String.join("\n", settings.lines(BrokerArguments.Print.ALL)));

            assertEquals(durability(settings), durability(again));
            assertEquals(
                    lines.isEmpty() ? 2 : 0,
                    again.lines(BrokerArguments.Print.ALL).stream()
                            .filter(line -> line.matches("# \\w+ is unset.*"))
                            .count());
            for (String key : List.of("fileReservedTime", "minInSyncReplicas")) {
                assertEquals(settings.properties().get(key), again.properties().get(key));
            }
        }
    }

    @Test
    void sendsDoNotWaitForTheWriteBuffer() throws IOException {
        BrokerSettings settings = read(rewritten() + "transientStorePoolEnable=true");

        assertEquals(1, settings.store().getCommitIntervalCommitLog());
        assertEquals(0, settings.store().getCommitCommitLogLeastPages());
    }

    @Test
    void theLinesForRocketMqsOwnBrokerAreListedUntilTheyAreAdded() throws IOException {
        assertEquals(DURABLE, read("").missingWithoutAgent());
        assertEquals(DURABLE, read(rewritten()).missingWithoutAgent());
        assertEquals(
                DURABLE.subList(1, 2),
                read(String.join("\n", DURABLE).replace("SYNC_FLUSH", "sync_flush"))
                        .missingWithoutAgent());
        assertEquals(List.of(), read(rewritten() + String.join("\n", DURABLE)).missingWithoutAgent());
    }

    /** What {@code mqadmin updateBrokerConfig} leaves of the file of an unmodified broker. */
    private static String rewritten() {
        Properties all = new Properties();
        Stream.of(new BrokerConfig(), new NettyServerConfig(), new MessageStoreConfig())
                .forEach(part -> all.putAll(MixAll.object2Properties(part)));
        MixAll.string2Properties(MINIMAL).keySet().forEach(all::remove);
        String text = MixAll.properties2String(all);
        assertFalse(text.contains("allAckInSyncStateSet=true"));
        return text;
    }

    private BrokerSettings read(String lines) throws IOException {
        Files.writeString(file, MINIMAL + lines);
        return BrokerSettings.read(BrokerArguments.parse("-c", file.toString()));
    }

    private static DurabilitySettings durability(BrokerSettings settings) {
        return settings.durability(AgentConfig.withoutHost(settings.properties()));
    }

    private static void assertDurable(boolean expected, BrokerSettings settings) {
        DurabilitySettings effective = durability(settings);
        assertEquals(
                List.of(expected, expected, expected),
                List.of(effective.getAllAck(), effective.getSyncFlush(), !effective.getCleanForcibly()));
    }
}
