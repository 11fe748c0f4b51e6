package io.mqcontroller.controller.loop;

import static io.mqcontroller.controller.loop.CoreHarness.ids;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mqcontroller.controller.loop.CoreHarness.Broker;
import io.mqcontroller.controller.state.BrokerId;
import io.mqcontroller.controller.state.MessageLoss;
import io.mqcontroller.controller.state.Refusal;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class FirstElectionTest {
    private final CoreHarness h = CoreHarness.leading();
    private final Broker one = h.broker("g", 1);
    private final Broker two = h.broker("g", 2);

    @Test
    void spoilersChangeNothingAndTheReplicaThatAsksIsElected() {
        assertEquals(
                1L, h.ask(RequestHandler::nextBrokerId, CoreHarness.key("g")).value());
        h.apply(one).value();
        h.beat(one);
        assertEquals(Refusal.NO_ELIGIBLE_REPLICA, h.electForNobody("g").refusal());
        assertEquals(Refusal.NO_ELIGIBLE_REPLICA, h.designate("g", 99).refusal());
        assertEquals(Refusal.UNKNOWN_REPLICA, h.electFor(h.broker("g", 99)).refusal());
        assertEquals(0, h.group("g").masterEpoch());

        var elected = h.electFor(one).value();
        assertTrue(elected.changed());
        assertEquals(Optional.of(new BrokerId(1)), elected.view().master());
        assertEquals(1, elected.view().group().masterEpoch());
        assertEquals(ids(1), elected.view().group().syncStateSet().members());
    }

    @Test
    void requestThatOvertakesTheFirstHeartbeatIsServedWithItOrSoonWithoutIt() {
        h.apply(one).value();
        h.register(one).value();
        var early = h.electFor(one);
        assertTrue(early.isWaiting(), "nothing is known of its log");
        h.beat(one);
        assertTrue(early.value().changed());
        assertTrue(h.info("g").value().masterAlive());

        Broker silent = h.broker("other", 1);
        silent.beating = false;
        h.apply(silent).value();
        var unheard = h.electFor(silent);
        h.pass(500);
        assertTrue(unheard.value().changed());
    }

    /** A master and its slave register with ids that these controllers did not assign, the slave first. */
    @Test
    void loneReplicaWithDataFromBeforeControllerModeWaitsForAnotherOneAndTheLongestLogWins() {
        bring(one, -1, 12_243_538);
        var early = h.electFor(one);
        assertEquals(Refusal.NO_ELIGIBLE_REPLICA, early.refusal());
        assertTrue(early.message().contains("waits 30000 ms more for a second replica"), early.message());
        h.pass(20_000);
        assertEquals(Refusal.NO_ELIGIBLE_REPLICA, h.electFor(one).refusal());
        bring(two, 0, 14_658_745);
        h.pass(5_900);
        assertEquals(Optional.empty(), h.group("g").master());
        h.pass(200);
        assertEquals(Optional.of(new BrokerId(2)), h.group("g").master());
        assertEquals(1, h.group("g").masterEpoch());
    }

    @Test
    void loneReplicaWithDataIsElectedWhenNobodyElseHasCome() {
        bring(one, -1, 1_000);
        h.electFor(one).refusal();
        h.pass(29_900);
        assertEquals(Optional.empty(), h.group("g").master());
        h.pass(200);
        assertEquals(Optional.of(new BrokerId(1)), h.group("g").master());
    }

    @Test
    void replicaThatGoesAgainIsWaitedForToo() {
        bring(one, -1, 1_000);
        bring(two, -1, 2_000);
        h.electFor(one).refusal();
        h.pass(1_000);
        h.kill(two);
        h.pass(20_000);
        assertEquals(Optional.empty(), h.group("g").master());
        h.pass(9_100);
        assertEquals(Optional.of(new BrokerId(1)), h.group("g").master());
    }

    /** Until it has a role, an unmodified broker sends a heartbeat only with each request for one. */
    @Test
    void replicasWhoseTimeoutIsShorterThanThePauseOfTheirRequestsGetTheLongestLogAsMaster() {
        for (Broker broker : List.of(one, two)) {
            broker.timeoutMs = 2_000;
            broker.beating = false;
        }
        bring(one, 7, 1_000);
        bring(two, 7, 2_000);

        for (int round = 0; round < 2; round++) {
            for (Broker broker : List.of(one, two)) {
                h.beat(broker);
                h.electFor(broker);
                h.pass(2_500);
            }
        }

        assertEquals(ids(2), h.group("g").syncStateSet().members());
    }

    @Test
    void operatorDecidesBeforeTheWaitIsOver() {
        bring(one, -1, 1_000);
        h.electFor(one).refusal();
        assertTrue(h.electForNobody("g").message().contains("mqctl group elect C/g --to"));
        assertTrue(h.designate("g", 1).value().changed());
        assertEquals(Optional.of(new BrokerId(1)), h.group("g").master());
    }

    /** A replica with an id of these controllers, but with older data. */
    private void bring(Broker b, int epoch, long maxOffset) {
        b.epoch = epoch;
        b.maxOffset = maxOffset;
        h.apply(b).value();
        h.register(b).value();
        h.beat(b);
    }

    @Test
    void electedReplicaThatNeverSendsAHeartbeatDiesAfterItsIntroduction() {
        h.apply(one).value();
        one.beating = false;
        h.electFor(one);
        h.pass(3_600);
        assertEquals(Optional.empty(), h.group("g").master());
    }

    @Test
    void unknownGroupMustRegisterFirst() {
        assertEquals(Refusal.UNKNOWN_GROUP, h.electFor(one).refusal());
    }

    @Test
    void replicasThatHoldDataWaitForEachOtherAndTheLongestLogWins() {
        // The controllers were wiped.
        adopt(one, 12, 1_000);
        adopt(two, 12, 9_000_000_000L);
        var early = h.electFor(one);
        assertEquals(Refusal.NO_ELIGIBLE_REPLICA, early.refusal());
        assertTrue(early.message().contains("ms more"), early.message());
        h.pass(5_900);
        assertEquals(Optional.empty(), h.group("g").master());
        h.pass(200);
        assertEquals(Optional.of(new BrokerId(2)), h.group("g").master());
        assertEquals(1_013, h.group("g").masterEpoch(), "above what brokers have seen");
        assertEquals(2, h.observer.adopted);
        assertEquals(3, h.group("g").nextBrokerId());
    }

    @Test
    void replicaThatOnlySendsHeartbeatsIsAdoptedWithTheOneThatRegistered() {
        // That replica is told a role, and never registers.
        one.epoch = 12;
        one.maxOffset = 2_000;
        h.beat(one);
        adopt(two, 12, 1_000);
        h.pass(6_100);
        assertEquals(Optional.of(new BrokerId(1)), h.group("g").master());
        assertEquals(ids(1, 2), h.group("g").replicas().keySet());
        assertEquals(one.address, h.group("g").replicas().get(new BrokerId(1)).address());
        assertEquals(2, h.observer.adopted);
        assertEquals(3, h.group("g").nextBrokerId());
    }

    private void adopt(Broker b, int epoch, long maxOffset) {
        b.epoch = epoch;
        b.maxOffset = maxOffset;
        h.beat(b);
        h.register(b).value();
        h.beat(b);
    }

    @Test
    void everyRunningBrokerIsToldToRegisterNotOnlyTheOneThatAskedFirst() {
        h.beat(two);
        assertEquals(Refusal.UNKNOWN_GROUP, h.info(one).refusal());
        adopt(one, 12, 1_000);

        var told = h.info(two);
        assertEquals(Refusal.UNKNOWN_GROUP, told.refusal());
        assertTrue(told.message().contains("must register first"), told.message());

        h.register(two).value();
        assertEquals(Optional.empty(), h.info(two).value().master());
        h.pass(6_100);
        Broker late = h.broker("g", 3);
        h.beat(late);
        assertEquals(Refusal.UNKNOWN_GROUP, h.info(late).refusal());
        assertTrue(h.info(one).value().masterAlive());
    }

    @Test
    void brokerThatAnOperatorRemovedIsNotAskedBack() {
        h.group("g", 3);
        Broker three = h.broker("g", 3);
        h.clean("g", true, 3).value();
        h.beat(three);
        assertEquals(
                ids(1, 2),
                new TreeSet<>(h.info(three).value().group().replicas().keySet()));
    }

    @Test
    void newLeaderStillHoldsTheFirstElectionOfAdoptedReplicasByItself() {
        adopt(one, 12, 1_000);
        h.follow(CoreHarness.OTHER);
        h.lead(2);
        h.pass(6_100);
        assertEquals(Optional.of(new BrokerId(1)), h.group("g").master());
    }

    @ParameterizedTest
    @ValueSource(longs = {5_000, 7_000, 600_000})
    void waitOfARestoredGroupBeginsWithItsFirstHeartbeat(long silentMs) {
        restoreWithBrokersDown();
        h.pass(silentMs);
        assertEquals(0, h.group("g").masterEpoch(), "no log is known");

        comeBack(one, 12, 1_000);
        assertEquals(Refusal.NO_ELIGIBLE_REPLICA, h.electFor(one).refusal());
        h.pass(5_000);
        comeBack(two, 12, 2_000);
        h.pass(1_100);
        assertEquals(Optional.of(new BrokerId(2)), h.group("g").master());
    }

    @Test
    void emptyReplicaOfARestoredGroupWaitsForThoseThatWereNotHeard() {
        restoreWithBrokersDown();
        comeBack(one, -1, 0);
        assertEquals(Refusal.NO_ELIGIBLE_REPLICA, h.electFor(one).refusal());
        h.pass(5_000);
        comeBack(two, 12, 2_000);
        h.pass(1_100);
        assertEquals(Optional.of(new BrokerId(2)), h.group("g").master());
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void anElectionWithoutARestoredReplicaRecordsAPossibleLoss(boolean allReturn) {
        restoreWithBrokersDown();
        comeBack(one, 12, 1_000);
        if (allReturn) {
            comeBack(two, 12, 900);
        }
        h.pass(6_100);

        assertEquals(Optional.of(new BrokerId(1)), h.group("g").master());
        assertEquals(
                allReturn ? List.of() : List.of(new BrokerId(2)),
                h.group("g").losses().stream()
                        .filter(MessageLoss::isOpen)
                        .map(MessageLoss::replica)
                        .toList());
    }

    @Test
    void waitBeginsAnewWhenAllReplicasWereGone() {
        two.beating = false;
        bring(one, -1, 2_000);
        h.electFor(one).refusal();
        h.kill(one);
        h.pass(60_000);
        bring(two, -1, 1_000);
        assertEquals(Refusal.NO_ELIGIBLE_REPLICA, h.electFor(two).refusal());
    }

    /** As after a restore: a new leader finds adopted replicas, and has heard none of them. */
    private void restoreWithBrokersDown() {
        for (Broker b : List.of(one, two)) {
            b.beating = false;
            h.register(b).value();
        }
        h.follow(CoreHarness.OTHER);
        h.lead(2);
    }

    private void comeBack(Broker b, int epoch, long maxOffset) {
        b.beating = true;
        adopt(b, epoch, maxOffset);
    }

    @Test
    void adoptedReplicasWithoutDataDoNotWait() {
        adopt(one, -1, 0);
        assertTrue(h.electFor(one).value().changed());
    }

    @Test
    void groupThatIsMadeAgainGoesOnAboveItsOldEpochs() {
        h.group("g", 2);
        h.brokers.values().forEach(h::kill);
        h.pass(100);
        h.clean("g", false, 1, 2).value();
        assertEquals(
                3L, h.ask(RequestHandler::nextBrokerId, CoreHarness.key("g")).value());
        Broker three = h.broker("g", 3);
        h.start(three);
        assertEquals(Optional.of(new BrokerId(3)), h.group("g").master());
        assertEquals(3, h.group("g").masterEpoch());
        assertEquals(4, h.group("g").syncStateSet().epoch());
    }
}
