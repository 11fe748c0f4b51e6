package io.mqcontroller.agent.log;

import io.mqcontroller.agent.truncated.ResendTarget;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** A master whose log is a list, and that finds a duplicate only after the offset that the sender names. */
public final class FakeMaster implements ResendTarget {
    public final List<String> log = new ArrayList<>();
    public final Set<String> missingTopics = new HashSet<>();
    /** The length of the log at which the connection breaks, once. */
    public int breakAt = -1;

    @Override
    public Receipt check(long masterOffset, List<LogRecord> batch) {
        List<String> window = masterOffset == NOT_SENT ? List.of() : log.subList((int) masterOffset, log.size());
        List<Outcome> outcomes = new ArrayList<>();
        for (LogRecord record : batch) {
            Outcome ifAbsent = missingTopics.contains(record.topic()) ? Outcome.REJECTED : Outcome.MISSING;
            outcomes.add(window.contains(LogRecord.text(record.body())) ? Outcome.PRESENT : ifAbsent);
        }
        return new Receipt(log.size(), outcomes, outcomes.contains(Outcome.REJECTED) ? "no such topic" : "");
    }

    @Override
    public Receipt store(long masterOffset, List<LogRecord> batch) throws IOException {
        Receipt receipt = check(masterOffset, batch);
        for (int i = 0; i < batch.size(); i++) {
            if (receipt.outcomes().get(i) == Outcome.MISSING) {
                log.add(LogRecord.text(batch.get(i).body()));
                receipt.outcomes().set(i, Outcome.STORED);
                if (log.size() == breakAt) {
                    throw new IOException("connection lost");
                }
            }
        }
        return receipt;
    }
}
