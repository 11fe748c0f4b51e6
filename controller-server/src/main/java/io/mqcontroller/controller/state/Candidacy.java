package io.mqcontroller.controller.state;

/**
 * Holds what an agent reports for elections, besides the end of its commit log. An offset of -1 is not known.
 *
 * @param minOffset where the commit log begins
 * @param durableOffset up to here the commit log is on the disk, so that a restart never finds less
 * @param backlogOffset no message before it is both unconsumed and unexpired
 * @param tailKept the last start lost no unflushed message that the broker had confirmed
 * @param awaitsLease as master it accepts no write under a masterEpoch before it was granted a lease under that epoch
 * @param keepsMembers an election may keep it in the SyncStateSet, or keep other members with it as master
 * @param staysElectable it may stay electable outside the SyncStateSet: it syncs what it confirms, and its store is consistent
 * @param lastWriter the address of the broker that stored the last message of a log from before controller mode; empty if unknown
 */
public record Candidacy(
        long minOffset,
        long durableOffset,
        long backlogOffset,
        boolean tailKept,
        boolean awaitsLease,
        boolean keepsMembers,
        boolean staysElectable,
        String lastWriter) {
    /** Of an unmodified broker, or of an agent that does not report this. */
    public static final Candidacy UNKNOWN = new Candidacy(-1, -1, -1, false, false);

    /** Of a replica that begins alone as master. */
    public Candidacy(long minOffset, long durableOffset, long backlogOffset, boolean tailKept, boolean awaitsLease) {
        this(minOffset, durableOffset, backlogOffset, tailKept, awaitsLease, false, false);
    }

    /** Of a replica that has no log from before controller mode. */
    public Candidacy(
            long minOffset,
            long durableOffset,
            long backlogOffset,
            boolean tailKept,
            boolean awaitsLease,
            boolean keepsMembers,
            boolean staysElectable) {
        this(minOffset, durableOffset, backlogOffset, tailKept, awaitsLease, keepsMembers, staysElectable, "");
    }

    /** Whether this log begins after a message of the other that is neither consumed nor expired. */
    public boolean lacksBacklogOf(Candidacy other) {
        return other.backlogOffset >= 0 && other.backlogOffset < minOffset;
    }
}
