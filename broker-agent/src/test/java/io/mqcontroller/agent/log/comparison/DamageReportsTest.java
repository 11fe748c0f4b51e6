package io.mqcontroller.agent.log.comparison;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mqcontroller.agent.core.CommitRule;
import io.mqcontroller.agent.log.comparison.decide.ByteRange;
import io.mqcontroller.agent.metadata.SharedLedger;
import io.mqcontroller.agent.peers.GroupIdentity;
import io.mqcontroller.agent.runtime.AgentRequest;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.rocketmq.remoting.protocol.RemotingCommand;
import org.apache.rocketmq.remoting.protocol.ResponseCode;
import org.junit.jupiter.api.Test;

/** Tests what a master does about its slaves' reports of damage. */
class DamageReportsTest {
    private static final GroupIdentity GROUP = new GroupIdentity("c", "g");

    private final List<ByteRange> ownDamage = new ArrayList<>();
    private int minimum = 1;
    private final SharedLedger slaves =
            new SharedLedger(1, () -> new CommitRule(1, Set.of(1L, 2L), 2, minimum), () -> 0, cause -> {});
    private final DamageReports damageReports = new DamageReports(GROUP, slaves, ownDamage::add);

    private RemotingCommand told(Map<String, String> fields) throws Exception {
        RemotingCommand request = GROUP.request(AgentRequest.DAMAGE_REPORT.code());
        fields.forEach(request::addExtField);
        return GROUP.guard(damageReports).processRequest(null, request);
    }

    @Test
    void aSlaveIsDamagedUntilItSaysThatThisIsOver() throws Exception {
        RemotingCommand answer = told(Map.of("group", "g", "slave", "2", "damaged", "true"));
        assertEquals(ResponseCode.SUCCESS, answer.getCode());
        assertEquals("true", answer.getExtFields().get("inSync"));
        assertTrue(isKeptOut(2));
        assertFalse(isKeptOut(3));
        told(Map.of("group", "g", "slave", "2", "damaged", "false"));
        assertFalse(isKeptOut(2));
    }

    @Test
    void aDamagedSlaveIsKeptOutOnlyWhileEnoughMembersRemain() throws Exception {
        Map<String, String> report = Map.of("group", "g", "slave", "2", "damaged", "true");
        told(report);
        assertTrue(isKeptOut(2));

        minimum = 2;

        assertFalse(isKeptOut(2));
        assertEquals("false", told(report).getExtFields().get("inSync"), "its repair need not wait");
    }

    @Test
    void whatASlaveFindsInTheMastersLogIsPassedOn() throws Exception {
        told(Map.of("group", "g", "slave", "3", "masterFrom", "4096", "masterTo", "8192"));
        assertEquals(List.of(new ByteRange(4_096, 8_192)), ownDamage);
        assertFalse(isKeptOut(3));
    }

    @Test
    void whatMakesNoSenseIsRefusedAndChangesNothing() throws Exception {
        for (Map<String, String> fields : List.<Map<String, String>>of(
                Map.of(),
                Map.of("group", "other", "slave", "2", "damaged", "true"),
                Map.of("cluster", "other", "group", "g", "slave", "2", "damaged", "true"),
                Map.of("group", "g", "damaged", "true"),
                Map.of("group", "g", "slave", "two", "damaged", "true"),
                Map.of("group", "g", "slave", "2", "masterFrom", "9", "masterTo", "3"),
                Map.of("group", "g", "slave", "2", "masterFrom", "9"))) {
            assertEquals(ResponseCode.SYSTEM_ERROR, told(fields).getCode(), fields.toString());
        }
        assertFalse(isKeptOut(2));
        assertEquals(List.of(), ownDamage);
    }

    private boolean isKeptOut(long slave) {
        return !slaves.review(slave, this, false).mayJoin();
    }
}
