package io.mqcontroller.agent.log;

import io.mqcontroller.agent.compatibility.FormatFacts;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

/** Checks the field names of the requests by which a replica reads another one's commit log. */
@NullMarked
class LogRequestsGoldenTest {
    @Test
    void fieldsKeepTheirNames() {
        FormatFacts facts = new FormatFacts();
        facts.add("LOG_RANGE start", LogRangeProcessor.FROM);
        facts.add("LOG_RANGE length", LogRangeProcessor.LENGTH);
        facts.add("LOG_RANGE number of checksums", LogRangeProcessor.BLOCKS);
        facts.add("LOG_STATE is master", LogStateProcessor.LEADS);
        facts.add("LOG_STATE start of the log", LogStateProcessor.BEGIN);
        facts.add("LOG_STATE file size", LogStateProcessor.FILE_SIZE);
        facts.assertCompatible("log-requests");
    }
}
