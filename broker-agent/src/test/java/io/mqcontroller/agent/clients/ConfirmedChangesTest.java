package io.mqcontroller.agent.clients;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mqcontroller.agent.core.CommitRule;
import io.mqcontroller.agent.core.ledger.Outcome;
import io.mqcontroller.agent.core.ledger.SlaveLedger;
import io.mqcontroller.agent.metadata.SharedLedger;
import io.mqcontroller.agent.metadata.tables.PendingChange;
import io.mqcontroller.agent.metadata.tables.Table;
import io.mqcontroller.agent.metadata.tables.TableFeed;
import io.mqcontroller.agent.metadata.tables.TableReplica;
import io.mqcontroller.agent.runtime.Clock;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.apache.rocketmq.remoting.protocol.RemotingCommand;
import org.apache.rocketmq.remoting.protocol.RequestCode;
import org.apache.rocketmq.remoting.protocol.ResponseCode;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the responses of a master to changes, and which requests end its withholding. The stored offset is 10. */
@NullMarked
class ConfirmedChangesTest implements ConfirmedChanges.Broker, Table<String> {
    private static final long PATIENCE_MS = 60_000;

    private final Map<String, String> topics = new HashMap<>();
    private Set<Long> members = Set.of(1L);
    private boolean active = true;
    private boolean allAck = true;
    private boolean diskHangs;
    private long skippedMs;
    private long changeTakesMs;
    private String topic = "orders";
    private String remark = "";
    private Runnable agent = () -> {};
    private final SharedLedger slaves = new SharedLedger(
            1,
            () -> new CommitRule(1, members, members.size(), 1, active),
            () -> Clock.monotonicMs() + skippedMs,
            cause -> agent.run());
    private final TableFeed feed;
    private ConfirmedChanges changes = new ConfirmedChanges(slaves, this, 20);

    ConfirmedChangesTest() throws IOException {
        slaves.lead();
        feed = new TableFeed(
                new TableReplica(this, Path.of("unused")),
                new TableFeed.Context(slaves, () -> 5, () -> 1, warning -> {}),
                this::stepFeed);
    }

    private void stepFeed() {
        if (!diskHangs) {
            feed.step();
        }
    }

    private int respond(int code, String offset, int outcome) {
        RemotingCommand request = RemotingCommand.createRequestCommand(code, null);
        Map.of("topic", topic, "queueId", "0", "commitOffset", offset).forEach(request::addExtField);
        RemotingCommand response = RemotingCommand.createResponseCommand(outcome, "");
        Consumer<RemotingCommand> confirm = changes.begin(request);
        skippedMs += changeTakesMs;
        confirm.accept(response);
        remark = response.getRemark();
        return response.getCode();
    }

    /** The usual deadline can pass on a busy machine before the wait has begun. */
    private void dropFormerMembersOnRequest() {
        changes = new ConfirmedChanges(slaves, this, PATIENCE_MS);
        agent = () -> {
            active = false;
            slaves.settle();
        };
    }

    private int deleteUser() {
        return respond(RequestCode.AUTH_DELETE_USER, "", ResponseCode.SUCCESS);
    }

    @Test
    void aChangeIsConfirmedOnlyWhenTheFormerMembersAreDropped() {
        assertEquals(ResponseCode.SYSTEM_ERROR, deleteUser());
        assertFalse(slaves.mayWithhold());

        assertTrue(remark.contains("the controllers can still elect a replica that lacks it"), remark);
        active = false;
        assertEquals(ResponseCode.SUCCESS, deleteUser());
        assertTrue(slaves.mayWithhold());
    }

    @Test
    void aChangeHasTheFormerMembersDropped() {
        dropFormerMembersOnRequest();
        assertEquals(ResponseCode.SUCCESS, deleteUser());
    }

    @Test
    void aChangeThatTakesRocketMqLongerThanTheDeadlineIsStillConfirmed() {
        changeTakesMs = 2 * PATIENCE_MS;
        dropFormerMembersOnRequest();
        assertEquals(ResponseCode.SUCCESS, deleteUser());
    }

    @Test
    void aChangeThatASlaveDoesNotConfirmIsAnErrorOnlyWithAllAck() {
        addSlave();
        slaves.tell(ledger -> ledger.onTablesFollowed(2, List.of(name())));
        assertEquals(ResponseCode.SYSTEM_ERROR, respond(RequestCode.UPDATE_AND_CREATE_TOPIC, "", ResponseCode.SUCCESS));
        assertTrue(remark.contains("a failover may undo it: an in-sync replica did not store it"), remark);
        allAck = false;
        assertEquals(ResponseCode.SUCCESS, respond(RequestCode.UPDATE_AND_CREATE_TOPIC, "", ResponseCode.SUCCESS));
    }

    @ParameterizedTest
    @ValueSource(ints = {RequestCode.DELETE_TOPIC_IN_BROKER, RequestCode.CLEAN_UNUSED_TOPIC})
    void aDeletionOfQueuesThatASlaveDoesNotFollowIsAnError(int code) {
        addSlave();
        slaves.tell(ledger -> ledger.onTablesFollowed(2, List.of()));
        assertEquals(ResponseCode.SUCCESS, respond(code, "", ResponseCode.SUCCESS));
        slaves.tell(ledger -> ledger.onQueuesCompared(2, ledger.queueMark()));
        assertEquals(ResponseCode.SYSTEM_ERROR, respond(code, "", ResponseCode.SUCCESS));
    }

    @Test
    void aHungDiskDoesNotOutlastTheDeadline() {
        active = false;
        diskHangs = true;
        assertEquals(ResponseCode.SYSTEM_ERROR, respond(RequestCode.UPDATE_AND_CREATE_TOPIC, "", ResponseCode.SUCCESS));
        assertTrue(remark.contains("this broker did not store it"), remark);
    }

    private void addSlave() {
        active = false;
        members = Set.of(1L, 2L);
    }

    @Test
    void aLaterEpochDoesNotConfirmIt() {
        agent = () -> {
            slaves.onReelection();
            active = false;
            slaves.settle();
        };
        changes = new ConfirmedChanges(slaves, this, PATIENCE_MS);
        assertEquals(ResponseCode.SYSTEM_ERROR, deleteUser());
        assertTrue(remark.contains("epoch as master has ended"), remark);
    }

    @Test
    void aReelectionWithoutTheSlaveDoesNotEndTheWaitForIt() {
        addSlave();
        slaves.tell(ledger -> ledger.onTablesFollowed(2, List.of(name())));
        CompletableFuture<Outcome> outcome =
                PendingChange.begin(slaves, () -> List.of(feed), PATIENCE_MS).confirm(true, SlaveLedger.NO_MARK, true);
        assertFalse(outcome.isDone());

        slaves.onReelection();
        members = Set.of(1L);
        slaves.settle();
        assertEquals(Outcome.NOT_MASTER, outcome.getNow(Outcome.MEMBER_LAGS));
    }

    @Test
    void aRejectedChangeEndsNothing() {
        respond(RequestCode.AUTH_DELETE_USER, "", ResponseCode.NO_PERMISSION);
        assertTrue(slaves.mayWithhold());
    }

    @ParameterizedTest
    @CsvSource({"9, false", "10, true", "11, true", "x, true"})
    void onlyACommitThatMovesBackEndsIt(String offset, boolean allowed) {
        respond(RequestCode.UPDATE_CONSUMER_OFFSET, offset, ResponseCode.SUCCESS);
        assertEquals(allowed, slaves.mayWithhold());
    }

    @Test
    void aConsumerWithoutAnOffsetEndsIt() {
        respond(RequestCode.QUERY_CONSUMER_OFFSET, "", ResponseCode.QUERY_NOT_FOUND);
        assertFalse(slaves.mayWithhold());
    }

    @Test
    void aRetryTopicNeedsNoStoredOffset() {
        topic = "%RETRY%billing";
        respond(RequestCode.QUERY_CONSUMER_OFFSET, "", ResponseCode.QUERY_NOT_FOUND);
        assertTrue(slaves.mayWithhold());
    }

    @Test
    void aSlaveThatLeavesJustAfterAResetDoesNotStayElectable() {
        active = false;
        respond(RequestCode.INVOKE_BROKER_TO_RESET_OFFSET, "", ResponseCode.SUCCESS);
        assertFalse(slaves.mayWithhold());

        skippedMs += 60_000;
        assertTrue(slaves.mayWithhold());
    }

    @Override
    public List<TableFeed> feedsOf(Set<String> tables) {
        return tables.contains(name()) ? List.of(feed) : List.of();
    }

    @Override
    public long storeDeletions() {
        return slaves.ask(SlaveLedger::nextQueueMark);
    }

    @Override
    public boolean isAllAck() {
        return allAck;
    }

    @Override
    public boolean isMaster() {
        return true;
    }

    @Override
    public boolean withholds() {
        return active;
    }

    @Override
    public long offsetOf(String group, String topic, int queue) {
        return 10;
    }

    @Override
    public String name() {
        return "topics";
    }

    @Override
    public Map<String, String> entries() {
        return topics;
    }

    @Override
    public String encode(String value) {
        return value;
    }

    @Override
    public void put(String key, String encoded) {
        topics.put(key, encoded);
    }

    @Override
    public void remove(String key) {
        topics.remove(key);
    }
}
