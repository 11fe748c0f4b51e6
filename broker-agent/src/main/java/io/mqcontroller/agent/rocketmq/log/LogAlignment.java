package io.mqcontroller.agent.rocketmq.log;

import io.mqcontroller.agent.core.EpochHistory;
import io.mqcontroller.agent.core.EpochHistory.Start;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * Plans how a slave's log is cut so that it agrees with its master's. RocketMQ goes by epochs alone. That is not enough
 * for logs from before there were controllers, which have none; and up to 5.3.3 a slave may not have heard of an epoch
 * under which it holds everything. Where epochs don't settle it, messages are compared.
 *
 * <p>Equal epochs do not prove a common history either: each group begins with epoch 1 at offset 0. So the last message that the
 * epochs call common must match too.
 */
public final class LogAlignment {
    private static final long NOT_PROVEN = -1;
    private static final String REBUILD =
            "move its storePathRootDir and storePathCommitLog aside as in the runbook rebuild-replica";

    private final OwnLog mine;
    private final List<Start> myEpochs;
    private final MasterLog master;

    /**
     * The plan for a slave's log: what it has to become before copying begins.
     *
     * @param logEnd where the log ended when the plan was made; the plan is void if that has changed
     * @param keep up to where the log stays
     * @param epochs the log's epochs then
     * @param known whether the master once had all of this log, so that nothing is lost by what is cut off
     * @param sharedUntil up to where epochs say that the master has or had this log; empty: they share no epoch
     */
    public record Plan(long logEnd, long keep, List<Start> epochs, boolean known, OptionalLong sharedUntil) {
        public boolean cuts() {
            return keep < logEnd;
        }
    }

    /** Thrown when the master can't give this slave what it lacks; the message says what to do. */
    public static final class ImpossibleException extends Exception {
        private static final long serialVersionUID = 1;

        ImpossibleException(String message) {
            super(message);
        }
    }

    public LogAlignment(OwnLog mine, List<Start> myEpochs, MasterLog master) {
        this.mine = mine;
        this.myEpochs = myEpochs;
        this.master = master;
    }

    /**
     * @return empty if the other broker is no master. It may have been master, and have lost messages since that only
     *     this log has: before there is another master they must not be cut off
     */
    public Optional<Plan> plan() throws IOException, InterruptedException, ImpossibleException {
        try {
            requireSameFileSize();
            Plan plan = planAgainstLog();
            return master.leads() ? Optional.of(plan) : Optional.empty();
        } catch (ImpossibleException e) {
            if (master.leads()) {
                throw e;
            }
            // The other broker's log counts for nothing, so it must not make this replica unfit.
            return Optional.empty();
        }
    }

    /** The log marks the end of each file, and a broker cannot read beyond a mark that lies within one of its own files. */
    private void requireSameFileSize() throws IOException, InterruptedException, ImpossibleException {
        long wanted = master.fileSize();
        if (wanted != mine.fileSize()) {
            throw new ImpossibleException(
                    "its mappedFileSizeCommitLog is " + mine.fileSize() + ", and its master's is " + wanted
                            + "; set mappedFileSizeCommitLog=" + wanted + " in its broker.conf"
                            + (mine.end() > 0 ? ", and " + REBUILD : " and restart it"));
        }
    }

    /** Nothing is truncated for a mismatch: only an operator can know which of the two logs is the group's. */
    private void requireCommonHistory(long commonEnd) throws IOException, InterruptedException, ImpossibleException {
        OptionalLong last = mine.lastIntactMessage(commonEnd);
        if (last.isEmpty() && mine.begin() < commonEnd) {
            // The first message of a foreign log may be longer than all that a young master has.
            last = mine.lastIntactMessage(mine.begin() + Math.max(0, mine.sizeAt(mine.begin())));
        }
        // The master's file may expire meanwhile, so its beginning is read last.
        if (last.isPresent() && !isCommon(last.getAsLong()) && last.getAsLong() >= master.begin()) {
            throw new ImpossibleException(
                    "its commit log has another history than its master's: their epochs agree, but the"
                            + " messages at offset " + last.getAsLong()
                            + " differ. If its store comes from another group or from a wrong"
                            + " backup, " + REBUILD);
        }
    }

    private Plan planAgainstLog() throws IOException, InterruptedException, ImpossibleException {
        long end = mine.end();
        MasterLog.Epochs theirs = master.epochs();
        Optional<Start> agreed = EpochHistory.agreement(myEpochs, end, theirs.starts(), theirs.end());
        boolean proven = agreed.isPresent() && agreed.get().epoch() != EpochHistory.BEFORE_CONTROLLERS;
        // What follows the end of this log may have expired there.
        boolean goesOn = end > 0 && (end >= theirs.end() || master.begin() <= end);
        boolean known = proven && agreed.get().offset() >= end;
        long sameUntil = proven ? Math.min(agreed.get().offset(), mine.surelyWholeUntil()) : NOT_PROVEN;
        if (sameUntil > 0) {
            requireCommonHistory(sameUntil);
        }
        if (goesOn && sameUntil >= end) {
            return new Plan(end, end, myEpochs, true, OptionalLong.of(end));
        }
        long keep = goesOn ? commonEnd(sameUntil, end, theirs) : 0;
        // A replica that joined after files had expired also lacks the first epoch, but it shares a later one with its
        // master.
        if (keep == 0 && end > 0 && !proven && isFromBefore(myEpochs, theirs.starts())) {
            throw new ImpossibleException(
                    "it has messages from before there were controllers, and its master was started without any."
                            + " To keep them, stop the master and elect this replica; to continue without them, see"
                            + " the runbook rebuild-replica");
        }
        List<Start> epochs =
                theirs.starts().stream().filter(start -> start.offset() < keep).toList();
        requireSource(keep, theirs);
        return new Plan(
                end,
                keep,
                epochs,
                known && !goesOn,
                proven ? OptionalLong.of(agreed.get().offset()) : OptionalLong.empty());
    }

    /** Whether this log is older than controllers, and the master began with nothing when there were some. */
    static boolean isFromBefore(List<Start> mine, List<Start> masters) {
        return isOld(mine) && !isOld(masters);
    }

    /** Whether the log holds, or held, messages from before there were controllers. */
    public static boolean isOld(List<Start> epochs) {
        return epochs.isEmpty()
                || epochs.get(0).epoch() == EpochHistory.BEFORE_CONTROLLERS
                || epochs.get(0).offset() > 0;
    }

    /**
     * @param proven up to where epochs say that the logs are the same
     * @return where the common beginning ends; 0 if nothing is common
     */
    private long commonEnd(long proven, long end, MasterLog.Epochs theirs) throws IOException, InterruptedException {
        // The oldest files may have expired in either log.
        long first = Math.max(mine.begin(), master.begin());
        long from = Math.max(first, proven);
        long common =
                new CommonPrefix(mine::sizeAt, mine.fileSize(), this::isCommon).end(from, Math.min(end, theirs.end()));
        return common > from || proven >= first ? common : 0;
    }

    private boolean isCommon(long offset) throws IOException, InterruptedException {
        byte[] message = mine.messageAt(offset);
        return message.length > 0 && master.holds(offset, message);
    }

    /**
     * Throws if the master can't send what the slave lacks: a master without an agent, or with an agent that knows no
     * such epoch, sends nothing that was written before its first epoch.
     */
    private void requireSource(long keep, MasterLog.Epochs theirs)
            throws IOException, InterruptedException, ImpossibleException {
        long firstSent = theirs.starts().isEmpty() ? 0 : theirs.starts().get(0).offset();
        if (keep < firstSent && (keep > 0 || master.begin() < firstSent)) {
            throw new ImpossibleException(
                    "its master cannot send the messages from before controller mode (offsets " + keep + " to "
                            + firstSent + "): it has no agent, or an older one. Restart it with this release's agent");
        }
    }
}
