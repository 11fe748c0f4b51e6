package io.mqcontroller.agent.log.comparison;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.mqcontroller.agent.compatibility.FormatFacts;
import io.mqcontroller.agent.core.CommitRule;
import io.mqcontroller.agent.log.comparison.decide.ByteRange;
import io.mqcontroller.agent.metadata.SharedLedger;
import io.mqcontroller.agent.peers.GroupIdentity;
import io.mqcontroller.agent.runtime.AgentRequest;
import io.mqcontroller.raft.compatibility.ReleasedFiles;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.rocketmq.remoting.protocol.RemotingCommand;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Checks the files and the damage report of the background comparison of commit logs. */
@NullMarked
class ComparisonFormatsGoldenTest {
    private static final long FILE_BYTES = 16 << 20;

    @Test
    void filesKeepTheirNamesAndBytes(@TempDir Path store) throws IOException {
        new KnownChecksums(store.resolve("logChecksums"), FILE_BYTES).remember(FILE_BYTES + 4_096, List.of(11, 12));
        new ComparisonCheckpoint(store.toString()).write(FILE_BYTES + 13, FILE_BYTES);

        assertEquals(FILE_BYTES + 13, new ComparisonCheckpoint(store.toString()).read());
        FormatFacts facts = new FormatFacts();
        facts.addFiles("written", store);
        facts.assertStored("comparison-files");
    }

    @ParameterizedTest
    @CsvSource({
        "0.2.0, 0x214bcdb0",
        "0.3.0, 0x8238f19b",
        "0.4.0, 0x99cf6acd",
        "0.5.0, 0xcd5f04b3",
        "0.6.0, 0x10c8568b",
        "0.7.0, 0xdb1d8fad"
    })
    void releasedChecksumsAreRead(String release, long firstChecksum, @TempDir Path directory) throws IOException {
        new ReleasedFiles(release).unpackBrokers(directory, "b1/logChecksums/");
        KnownChecksums known = new KnownChecksums(directory.resolve("b1/logChecksums"), FILE_BYTES);
        assertEquals(Optional.of(List.of((int) firstChecksum)), known.of(new ByteRange(0, 4_096)));
    }

    @Test
    void damageReportsKeepTheirFields() {
        List<ByteRange> ownDamage = new ArrayList<>();
        SharedLedger slaves = new SharedLedger(1, () -> new CommitRule(1, Set.of(1L, 2L), 2, 1), () -> 0, cause -> {});
        DamageReports master = new DamageReports(new GroupIdentity("c", "g"), slaves, ownDamage::add);

        assertEquals(
                "true",
                master.processRequest(null, report(Map.of("slave", "2", "damaged", "true")))
                        .getExtFields()
                        .get("inSync"));
        assertFalse(slaves.review(2, this, false).mayJoin());
        master.processRequest(null, report(Map.of("slave", "2", "masterFrom", "11", "masterTo", "12")));
        assertEquals(List.of(new ByteRange(11, 12)), ownDamage);
    }

    private static RemotingCommand report(Map<String, String> fields) {
        RemotingCommand request = RemotingCommand.createRequestCommand(AgentRequest.DAMAGE_REPORT.code(), null);
        fields.forEach(request::addExtField);
        return request;
    }
}
