package io.mqcontroller.agent.log;

import io.mqcontroller.agent.core.EpochHistory;
import io.mqcontroller.agent.core.EpochHistory.Start;
import io.mqcontroller.agent.core.Unfitness;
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
    private static final String REBUILD = "run mqctl group rebuild as in the runbook rebuild-replica";

    private final OwnLog mine;
    private final List<Start> myEpochs;
    private final MasterLog master;

    /**
     * The plan for a slave's log: what it has to become before copying begins.
     *
     * @param logEnd where the log ended when the plan was made; the plan is void if that has changed
     * @param keep up to where the log stays
     * @param epochs the log's epochs then
     * @param sharedUntil up to where epochs say that the master has or had this log; empty: they share no epoch
     * @param expiredUntil up to where the master may have had this log in files that have expired; 0 if the logs can be compared
     */
    public record Plan(long logEnd, long keep, List<Start> epochs, OptionalLong sharedUntil, long expiredUntil) {
        /** Whether the master once had all of this log, so that a truncation loses nothing. */
        public boolean known() {
            return sharedUntil.orElse(NOT_PROVEN) >= logEnd && (!cuts() || expiredUntil >= logEnd);
        }

        public boolean cuts() {
            return keep < logEnd;
        }
    }

    /** Thrown when the master can't give this slave what it lacks; the message says what to do. */
    public static final class ImpossibleException extends Exception {
        private static final long serialVersionUID = 1;

        private final Unfitness.Code code;

        ImpossibleException(String message) {
            this(Unfitness.Code.LOG_NOT_REPLICATED, message);
        }

        ImpossibleException(Unfitness.Code code, String message) {
            super(message);
            this.code = code;
        }

        public Unfitness.Code code() {
            return code;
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
        // Before the request, which waits for the master's promotion anyway.
        OptionalLong sealed = mine.lastIntactMessage(mine.end());
        Optional<MasterLog.Outline> outline = sealed.isPresent()
                ? master.outline(LogSeal.of(sealed.getAsLong(), mine.messageAt(sealed.getAsLong())))
                : master.outline();
        if (outline.isEmpty()) {
            return Optional.empty();
        }
        try {
            requireSameFileSize(outline.get().fileSize());
            Plan plan = planAgainstLog(outline.get());
            // The broker may have restarted since its first response, so a change needs its role again.
            boolean changesNothing = !plan.cuts() && plan.epochs().equals(myEpochs);
            return changesNothing || master.leads() ? Optional.of(plan) : Optional.empty();
        } catch (ImpossibleException e) {
            if (master.leads()) {
                throw e;
            }
            // The other broker's log counts for nothing, so it must not make this replica unfit.
            return Optional.empty();
        }
    }

    /** The log marks the end of each file, and a broker cannot read beyond a mark that lies within one of its own files. */
    private void requireSameFileSize(long wanted) throws ImpossibleException {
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
        if (last.isPresent() && !hasSameHeader(last.getAsLong()) && last.getAsLong() >= master.begin()) {
            throw new ImpossibleException(
                    Unfitness.Code.LOG_FOREIGN,
                    "its commit log has another history than its master's: their epochs agree, but the"
                            + " messages at offset " + last.getAsLong()
                            + " differ. Either log may be the wrong one; see the runbooks wrong-volume and rebuild-replica");
        }
    }

    private boolean hasSameHeader(long offset) throws IOException, InterruptedException {
        return master.holds(offset, LogSeal.headerOf(mine.messageAt(offset)));
    }

    private Plan planAgainstLog(MasterLog.Outline outline)
            throws IOException, InterruptedException, ImpossibleException {
        long end = mine.end();
        MasterLog.Epochs theirs = outline.epochs();
        Optional<Start> agreed = EpochHistory.agreement(myEpochs, end, theirs.starts(), theirs.end());
        boolean proven = agreed.isPresent() && agreed.get().epoch() != EpochHistory.BEFORE_CONTROLLERS;
        // What follows the end of this log may have expired there.
        boolean goesOn = end > 0 && (end >= theirs.end() || outline.begin() <= end);
        long sameUntil = proven ? Math.min(agreed.get().offset(), mine.surelyWholeUntil()) : NOT_PROVEN;
        if (sameUntil > 0 && !(outline.hasSeal() && sameUntil >= end)) {
            requireCommonHistory(sameUntil);
        }
        if (goesOn && sameUntil >= end) {
            return new Plan(end, end, myEpochs, OptionalLong.of(end), 0);
        }
        long keep = goesOn ? commonEnd(sameUntil, end, theirs) : 0;

        if (keep == 0 && end > 0 && !proven && isFromBefore(myEpochs, mine.begin(), theirs.starts())) {
            throw new ImpossibleException(
                    "it has messages from before there were controllers, and its master was started without any."
                            + " To keep them, stop the master and elect this replica with --unclean; to continue without them, see"
                            + " the runbook rebuild-replica");
        }
        List<Start> epochs =
                theirs.starts().stream().filter(start -> start.offset() < keep).toList();
        requireSource(keep, theirs);
        if (proven) {
            long shared = agreed.get().offset();
            return new Plan(
                    end, keep, epochs, OptionalLong.of(shared), keep == 0 && master.begin() >= shared ? shared : 0);
        }
        return keep == 0
                ? planWithoutCommonEpoch(end, theirs.starts())
                : new Plan(end, keep, epochs, OptionalLong.empty(), 0);
    }

    /**
     * Unmodified brokers and earlier agents forget the epochs of expired files. The master certainly never had what this log holds
     * beyond the start of the oldest epoch that it remembers. It had the rest if that epoch directly continues this log.
     */
    private Plan planWithoutCommonEpoch(long end, List<Start> masters) throws IOException, InterruptedException {
        Start oldest = masters.stream()
                .filter(start -> start.epoch() != EpochHistory.BEFORE_CONTROLLERS)
                .findFirst()
                .orElse(new Start(EpochHistory.BEFORE_CONTROLLERS, 0));
        long until = Math.min(end, oldest.offset());
        int myEpoch = epochAt(myEpochs, until - 1);
        if (until == 0 || master.begin() < until || myEpoch >= oldest.epoch()) {
            return new Plan(end, 0, List.of(), OptionalLong.empty(), 0);
        }
        boolean isNextEpoch = myEpoch != EpochHistory.BEFORE_CONTROLLERS && myEpoch + 1 == oldest.epoch();
        boolean endsMessage = until == end || mine.sizeAt(until) != LogTail.Reader.UNREADABLE;
        boolean continues = oldest.offset() == end || (isNextEpoch && endsMessage);
        return new Plan(end, 0, List.of(), continues ? OptionalLong.of(until) : OptionalLong.empty(), until);
    }

    /** Whether this log is older than controllers, and the master began with nothing when there were some. */
    static boolean isFromBefore(List<Start> mine, long myBegin, List<Start> masters) {
        return isOld(mine, myBegin) && !isOld(masters, 0);
    }

    /** Whether a log that begins at this offset holds messages from before there were controllers. */
    public static boolean isOld(List<Start> epochs, long logBegin) {
        return epochAt(epochs, logBegin) == EpochHistory.BEFORE_CONTROLLERS;
    }

    private static int epochAt(List<Start> epochs, long offset) {
        return EpochHistory.at(epochs, offset).map(Start::epoch).orElse(EpochHistory.BEFORE_CONTROLLERS);
    }

    /**
     * @param proven up to where epochs say that the logs are the same
     * @return where the common beginning ends; 0 if nothing is common
     */
    private long commonEnd(long proven, long end, MasterLog.Epochs theirs) throws IOException, InterruptedException {
        // The oldest files may have expired in either log.
        long first = Math.max(mine.begin(), master.begin());
        long from = Math.max(first, proven);
        long until = Math.min(end, theirs.end());
        long common = endsWithCommonMessage(from, until)
                ? until
                : new CommonPrefix(mine::sizeAt, mine.fileSize(), this::isCommon).end(from, until);
        return common > from || proven >= first ? common : 0;
    }

    /** The usual case at a migration. The search would read a whole file to find its last message. */
    private boolean endsWithCommonMessage(long from, long until) throws IOException, InterruptedException {
        OptionalLong last = mine.lastIntactMessage(until);
        return last.isPresent()
                && last.getAsLong() >= from
                && last.getAsLong() + mine.sizeAt(last.getAsLong()) == until
                && isCommon(last.getAsLong());
    }

    private boolean isCommon(long offset) throws IOException, InterruptedException {
        byte[] message = mine.messageAt(offset);
        return message.length > 0 && master.holds(offset, message);
    }

    /**
     * Throws if the master can't send what the slave lacks: a master without an agent sends nothing that was
     * written before its first epoch.
     */
    private void requireSource(long keep, MasterLog.Epochs theirs)
            throws IOException, InterruptedException, ImpossibleException {
        long firstSent = theirs.starts().isEmpty() ? 0 : theirs.starts().get(0).offset();
        if (keep < firstSent && (keep > 0 || master.begin() < firstSent)) {
            throw new ImpossibleException("its master cannot send the messages from before controller mode (offsets "
                    + keep + " to " + firstSent + "): it has no agent. Restart it with the agent");
        }
    }
}
