package io.mqcontroller.it.check;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.mqcontroller.it.history.History;
import io.mqcontroller.it.history.Seen;
import io.mqcontroller.it.history.Send;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;

class StaleMasterRuleTest {
    private static final String OLD = "127.0.0.1:1";
    private static final String NEW = "127.0.0.1:2";

    @Test
    void oneAfterTheOtherIsWell() {
        assertEquals(List.of(), violations(ack(10, OLD), ack(20, OLD), ack(20, NEW), ack(30, NEW)));
    }

    @Test
    void anAcknowledgementOfTheOldMasterAfterTheNewOnesFirstIsFound() {
        assertEquals(
                1,
                violations(ack(10, OLD), ack(20, NEW), ack(21, OLD), ack(30, NEW))
                        .size());
    }

    @Test
    void aForwardedAcknowledgementMayArriveLateOnlyIfItsSendBeganInTime() {
        String forwarded = OLD + " forwarded code=0";
        Send early = new Send(15, 30, Send.Outcome.ACKNOWLEDGED, "k", forwarded);
        Send late = new Send(21, 30, Send.Outcome.ACKNOWLEDGED, "k", forwarded);

        assertEquals(List.of(), violations(ack(10, OLD), ack(20, NEW), early));
        assertEquals(1, violations(ack(10, OLD), ack(20, NEW), late).size());
    }

    @Test
    void whatTheOldMasterRefusesOrLeavesOpenIsNone() {
        assertEquals(List.of(), violations(ack(10, OLD), ack(20, NEW), send(21, OLD, Send.Outcome.UNKNOWN)));
        assertEquals(List.of(), violations(ack(10, OLD), ack(20, NEW), send(21, OLD, Send.Outcome.REFUSED)));
    }

    @Test
    void aNewMasterThatNeverAcknowledgedProvesNothing() {
        assertEquals(1, violations(ack(10, OLD)).size());
    }

    @Test
    void aBrokerMayAcknowledgeAgainUnderANewerEpoch() {
        List<Seen> epochs = List.of(epoch(1, 2), epoch(1, 2), epoch(2, 1), epoch(3, 2));
        assertEquals(0, countIn(epochs, ack(10, NEW), ack(20, OLD), ack(20, NEW), ack(25, OLD), ack(30, NEW)));
    }

    @Test
    void anOverlapIsFoundAtEachChangeOfTheMaster() {
        List<Seen> epochs = List.of(epoch(1, 2), epoch(2, 1), epoch(3, 2));
        assertEquals(1, countIn(epochs, ack(10, NEW), ack(20, OLD), ack(21, NEW), ack(22, OLD), ack(30, NEW)));
        assertEquals(1, countIn(epochs, ack(10, NEW), ack(20, OLD), ack(30, NEW), ack(31, OLD)));
    }

    @Test
    void anEpochBetweenTwoPollsExplainsOneMaster() {
        List<Seen> epochs = List.of(epoch(1, 2), epoch(3, 2));
        assertEquals(0, countIn(epochs, ack(10, NEW), ack(20, OLD), ack(30, NEW)));
        assertEquals(1, countIn(epochs, ack(10, NEW), ack(20, OLD), ack(30, NEW), ack(31, OLD)));
    }

    @Test
    void aBrokerThatWasNeverMasterMustNotAcknowledge() {
        List<Seen> epochs = List.of(epoch(1, 2), new Seen(0, 2, OptionalLong.empty()), epoch(3, 2));
        assertEquals(1, countIn(epochs, ack(10, NEW), ack(20, OLD), ack(30, NEW)));
    }

    private static Seen epoch(int masterEpoch, long master) {
        return new Seen(0, masterEpoch, OptionalLong.of(master));
    }

    private static int countIn(List<Seen> epochs, Send... sends) {
        History history = new History()
                .addSends(List.of(sends))
                .setMasters(epochs)
                .setBrokers(Map.of(OLD, OptionalLong.of(1), NEW, OptionalLong.of(2)));
        return new Checker(history).violations(Rule.STALE_MASTER).size();
    }

    private static List<Violation> violations(Send... sends) {
        return new Checker(new History().addSends(List.of(sends))).ofHandover(OLD, NEW);
    }

    private static Send ack(long endMs, String address) {
        return send(endMs, address, Send.Outcome.ACKNOWLEDGED);
    }

    private static Send send(long endMs, String address, Send.Outcome outcome) {
        return new Send(0, endMs, outcome, "key", address + " code=0");
    }
}
