package io.mqcontroller.mqctl.group.scaling;

import static io.mqcontroller.mqctl.admin.MetadataFixture.metadata;
import static io.mqcontroller.mqctl.admin.MetadataFixture.topic;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.mqcontroller.mqctl.admin.BrokerMetadata;
import io.mqcontroller.mqctl.admin.QueueProbe;
import io.mqcontroller.mqctl.group.scaling.Remainder.Kind;
import io.mqcontroller.wire.client.CallException;
import io.mqcontroller.wire.client.Endpoint;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

class RetirementTest {
    private static final String REVIVE = "rmq_sys_REVIVE_LOG_C";

    /** The first queue of each of these topics holds the offsets 2 to 9. */
    private record Queues(Set<String> topics, long lastCheckpoint, long pendingTimers) implements QueueProbe {
        @Override
        public long start(String topic, int queue) {
            return 2;
        }

        @Override
        public long end(String topic, int queue) {
            return queue == 0 && topics.contains(topic) ? 10 : 0;
        }

        @Override
        public boolean hasTag(String topic, int queue, long offset, String tag) {
            return offset <= lastCheckpoint;
        }

        @Override
        public Map<Integer, Long> delayOffsets() {
            return Map.of(1, 7L);
        }

        @Override
        public String setting(String key) {
            return Map.of("brokerClusterName", "C", "reviveQueueNum", "8", "messageDelayLevel", "1s 5s")
                    .getOrDefault(key, "");
        }
    }

    @Test
    void everyKindOfPendingMessageIsCounted() throws CallException {
        BrokerMetadata own = metadata(
                "'g':{},'done':{}",
                "'t@g':{0:9},'t@done':{0:10},'%RETRY%g@g':{0:8},'RMQ_SYS_TRANS_HALF_TOPIC@CID_RMQ_SYS_TRANS':{0:5}",
                topic("t", 4, ""),
                topic("u", 4, ""),
                topic("%RETRY%g", 6, ""),
                topic("%DLQ%g", 6, ""));
        BrokerMetadata peer = metadata("'elsewhere':{}", "'t@elsewhere':{0:99}");
        Queues queues = new Queues(
                Set.of("t", "u", "%RETRY%g", "%DLQ%g", "SCHEDULE_TOPIC_XXXX", "RMQ_SYS_TRANS_HALF_TOPIC", REVIVE),
                2,
                4);

        assertEquals(
                List.of(
                        new Remainder(Kind.DEAD_LETTERS, "%DLQ%g", "", 8),
                        new Remainder(Kind.RETRIES, "%RETRY%g", "g", 2),
                        new Remainder(Kind.BACKLOG, "t", "elsewhere", 8),
                        new Remainder(Kind.BACKLOG, "t", "g", 1),
                        new Remainder(Kind.UNREAD, "u", "", 8),
                        new Remainder(Kind.DELAYED, "", "", 3),
                        new Remainder(Kind.TIMED, "", "", 4),
                        new Remainder(Kind.HALF, "", "", 5),
                        new Remainder(Kind.POPPED, "", "", 8)),
                new RemainderScan(queues, own, BrokerMetadata.consumersIn(List.of(own, peer))).found());
    }

    @Test
    void acknowledgementsAfterTheLastCheckpointDoNotRemain() throws CallException {
        BrokerMetadata own = metadata("", "'" + REVIVE + "@CID_RMQ_SYS_REVIVE_GROUP':{0:6}");
        assertEquals(List.of(), new RemainderScan(new Queues(Set.of(REVIVE), 6, 0), own, Map.of()).found());
        assertEquals(
                1,
                new RemainderScan(new Queues(Set.of(REVIVE), 7, 0), own, Map.of())
                        .found()
                        .size());
    }

    @Test
    void anEmptyNameAbandonsNothing() {
        assertFalse(new Remainder(Kind.TIMED, "", "", 1).isAmong(Set.of("")));
    }

    @Test
    void topicsThatDependOnTheGroupAreObstacles() {
        BrokerMetadata own = metadata(
                "",
                "",
                topic("shared", 6, ""),
                topic("only", 6, ""),
                topic("pinned", 6, ""),
                topic("static", 6, ""),
                topic("frozen", 4, ""),
                topic("%RETRY%g", 6, ""),
                topic("values", 6, ",'attributes':{'cleanup.policy':'COMPACTION'}"));
        BrokerMetadata peer = metadata("", "", topic("shared", 6, ""), topic("only", 4, ""));
        List<String> obstacles = RetirementRules.obstacles(
                own.topics().values(),
                List.of(peer),
                "pinned"::equals,
                key -> Boolean.toString(key.startsWith("timer")));

        assertEquals(
                List.of("values:", "static:", "pinned:", "only:", "timerRocksDBEnable"),
                obstacles.stream().map(line -> line.split(" ")[0]).toList());
    }

    @Test
    void aWriteAFailoverOrARemainderRestartsTheQuietPeriod() {
        for (Optional<QuietPeriod.Mark> disturbance :
                List.of(mark("a", 2), mark("b", 1), Optional.<QuietPeriod.Mark>empty())) {
            QuietPeriod quiet = new QuietPeriod();
            assertEquals(Duration.ZERO, quiet.after(mark("a", 1), 0, 10));
            assertEquals(Duration.ofNanos(5), quiet.after(mark("a", 1), 15, 20));
            assertEquals(Duration.ZERO, quiet.after(disturbance, 30, 40));
            assertEquals(Duration.ZERO, quiet.after(mark("a", 1), 50, 60));
        }
    }

    private static Optional<QuietPeriod.Mark> mark(String master, long written) {
        return Optional.of(new QuietPeriod.Mark(new Endpoint(master, 1), written));
    }
}
