package io.mqcontroller.agent.replication;

import io.mqcontroller.agent.core.EpochHistory;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.apache.rocketmq.remoting.protocol.EpochEntry;
import org.apache.rocketmq.store.ha.autoswitch.EpochFileCache;

/**
 * Apache's epoch file, with another rule for an epoch that begins where the last one began, because nothing was written
 * in between. Apache's file refuses such an epoch, and the messages that follow are taken for the older epoch's: a
 * master that returns with messages of that epoch, which no other replica has, finds nothing to cut off, and keeps
 * another log than all others.
 */
final class EpochFile extends EpochFileCache {
    /** From the last handshake, until the next epoch begins. */
    private volatile List<EpochHistory.Start> mastersEpochs = List.of();

    private volatile List<EpochHistory.Start> published = List.of();

    EpochFile(String path) {
        super(path);
    }

    /**
     * The epochs after the last finished change. Never blocks. RocketMQ's getters wait while the file is written, and that write
     * waits for the directory sync of any metadata file, because both lock {@code MixAll}.
     */
    List<EpochHistory.Start> starts() {
        return published;
    }

    /** Never blocks either. */
    Optional<EpochHistory.Start> newest() {
        List<EpochHistory.Start> starts = published;
        return starts.isEmpty() ? Optional.empty() : Optional.of(starts.getLast());
    }

    private synchronized void publish() {
        published = starts(getAllEntries());
    }

    @Override
    public boolean initCacheFromFile() {
        boolean read = super.initCacheFromFile();
        publish();
        return read;
    }

    @Override
    public void initCacheFromEntries(List<EpochEntry> entries) {
        super.initCacheFromEntries(entries);
        publish();
    }

    @Override
    public void truncateSuffixByEpoch(int epoch) {
        super.truncateSuffixByEpoch(epoch);
        publish();
    }

    /** Each role switch calls this, and RocketMQ would write the file even if it stays the same. */
    @Override
    public void truncateSuffixByOffset(long offset) {
        if (getAllEntries().stream().anyMatch(entry -> entry.getStartOffset() >= offset)) {
            super.truncateSuffixByOffset(offset);
            publish();
        }
    }

    @Override
    public void truncatePrefixByOffset(long offset) {
        super.truncatePrefixByOffset(offset);
        publish();
    }

    @Override
    public boolean appendEntry(EpochEntry entry) {
        List<EpochEntry> known = getAllEntries();
        List<EpochEntry> begun =
                begin(known.isEmpty() ? entries(EpochHistory.inherited(mastersEpochs, start(entry))) : known, entry);
        mastersEpochs = List.of();
        if (starts(begun).equals(starts(known))) {
            return false;
        }
        initCacheFromEntries(begun);
        return true;
    }

    static List<EpochEntry> begin(List<EpochEntry> known, EpochEntry next) {
        return entries(EpochHistory.begin(starts(known), start(next)));
    }

    private static List<EpochEntry> entries(List<EpochHistory.Start> starts) {
        return starts.stream()
                .map(start -> new EpochEntry(start.epoch(), start.offset()))
                .toList();
    }

    private static List<EpochHistory.Start> starts(List<EpochEntry> entries) {
        return entries.stream().map(EpochFile::start).toList();
    }

    private static EpochHistory.Start start(EpochEntry entry) {
        return new EpochHistory.Start(entry.getEpoch(), entry.getStartOffset());
    }

    /** Makes all that the log holds belong to an epoch. To be called before slaves copy from this broker. */
    void coverFrom(long logBegin, long logEnd) {
        change(known -> EpochHistory.withBeginning(known, Math.max(0, logBegin), logEnd));
    }

    /** Up to where a log that ends here is the same as this master's; empty if no epoch is common to them. */
    Optional<Long> agreesUntil(long logEnd, HaHandshake master) {
        return EpochHistory.agreement(starts(getAllEntries()), logEnd, master.epochs(), master.logEnd())
                .map(EpochHistory.Start::offset);
    }

    /** Makes the newest epoch that of the message which this slave is sent first. */
    void beforeCopying(long logEnd, List<EpochHistory.Start> masters) {
        mastersEpochs = masters;
        change(known -> EpochHistory.beforeCopying(known, logEnd, masters));
    }

    private void change(UnaryOperator<List<EpochHistory.Start>> rule) {
        List<EpochHistory.Start> known = starts(getAllEntries());
        List<EpochHistory.Start> changed = rule.apply(known);
        if (!changed.equals(known)) {
            initCacheFromEntries(entries(changed));
        }
    }

    long keptFrom() {
        return EpochHistory.keptFrom(starts(getAllEntries()));
    }

    /** Whether another epoch makes this broker forget where old ones began. */
    boolean isFull() {
        return EpochHistory.isFull(starts(getAllEntries()));
    }

    /** Whether the newest epoch began at the end of a log that ends here. */
    boolean isLastEmpty(long logEnd) {
        EpochEntry last = lastEntry();
        return last != null && last.getStartOffset() >= logEnd;
    }
}
