package io.mqcontroller.agent.spi;

import io.mqcontroller.agent.core.AckRule;
import io.mqcontroller.agent.core.BrokerRelease;
import io.mqcontroller.agent.core.CommitRule;
import io.mqcontroller.agent.core.LostCall;
import io.mqcontroller.agent.core.SlaveProgress;
import io.mqcontroller.agent.core.Unfitness;
import io.mqcontroller.agent.core.comparison.ComparisonOrder;
import io.mqcontroller.agent.core.comparison.LogComparison;
import io.mqcontroller.agent.core.health.HealthReport;
import io.mqcontroller.agent.core.health.WorkProgress;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * A replica of a broker group, as its agent controls it. A broker implements this interface to host the agent.
 *
 * <p>Besides these methods the broker keeps one promise: it asks the {@link WritePermit} before it takes a write and
 * before it acknowledges one.
 *
 * <p>Threads: {@link #becomeMaster}, {@link #becomeSlave}, {@link #awaitWritesEnd} and {@link #probe} come from the
 * agent's switch thread, one call at a time, and may block. All other methods come from the agent's own thread and must
 * return within milliseconds: while they run, no lease is renewed.
 */
public interface BrokerReplica {
    /** How far the log reaches. Called for each heartbeat. */
    LogPosition position();

    /**
     * The slaves that are connected, when this replica is master; else an empty list. What a slave has reported before
     * it cut its log to this master's does not count.
     */
    List<SlaveProgress> slaves();

    /**
     * Becomes master; the permit was revoked before the call and is given again only after it has returned. On return
     * the replica's log is ready to be appended under {@code role.epoch()}, the epoch is durable as far as the broker
     * records epochs, and writes are acknowledged by {@code role.syncStateSet()}. Safe to call again with the same role
     * after a failure; called with a higher epoch when the replica is master already.
     *
     * @throws Exception if it is not master under this epoch; the agent tries again, or gives the role back
     */
    void becomeMaster(MasterRole role) throws Exception;

    /**
     * Stops being master and copies the log of another master; the permit was revoked before the call. On return no
     * write that was begun before can still be appended. Truncation of what the new master does not have may follow
     * later. Safe to call again; called with a higher epoch, or with another address, when the replica is a slave
     * already.
     *
     * @throws Exception if it does not follow; the agent tries again
     */
    void becomeSlave(SlaveRole role) throws Exception;

    /**
     * Ends the replica's role, because another broker has its id; the permit was revoked before the call. On return the replica
     * neither replicates nor is announced to clients: its master would count its confirmations for the other broker. No role
     * follows in this process. From the agent's switch thread; may block.
     *
     * @throws Exception if it may still replicate; the agent logs that an operator must stop the broker
     */
    default void leaveGroup() throws Exception {
        throw new UnsupportedOperationException("this broker cannot end its role while it runs");
    }

    /**
     * From the return on, a write is acknowledged only when all these members hold it (if the ack rule is "all in
     * sync"), or counts them for the least number of replicas that it wants. While a change of the SyncStateSet is
     * under way it is the union of the old and the new set.
     */
    void acknowledgeBy(SortedSet<Long> members);

    /**
     * The same for a broker that applies a {@link CommitRule}.
     *
     * @param recorded how many of the members the controllers have confirmed
     */
    default void acknowledgeBy(SortedSet<Long> members, int recorded) {
        acknowledgeBy(members);
    }

    /**
     * The same for a broker that {@link #mayWithhold}.
     *
     * @param withholds a replica outside the set may be electable. From the return on, the broker acknowledges no write, confirms no
     *     change of its metadata, and lets consumers read no further message
     */
    default void acknowledgeBy(SortedSet<Long> members, int recorded, boolean withholds) {
        acknowledgeBy(members, recorded);
    }

    /** Whether this master can withhold now. If not, the agent has the controllers drop the former members, which ends the withholding. */
    default boolean mayWithhold() {
        return false;
    }

    /** Whether this replica may stay electable outside the SyncStateSet: it syncs what it confirms, and is consistent. From any thread. */
    default boolean staysElectable() {
        return false;
    }

    /**
     * Begins to prepare a switchover or a graceful stop while this master still writes, for example by connecting to the successor.
     * The master may keep its role after all.
     *
     * @return completes when the broker is ready; a failure rejects a switchover. The agent cancels it when it stops waiting
     */
    default CompletableFuture<Void> prepareHandOver(String successorAddress) {
        return CompletableFuture.completedFuture(null);
    }

    /**
     * Stores and replicates what is buffered, after {@link #prepareHandOver}, so that little is left for {@link #awaitWritesEnd}. Writes
     * continue until the successor {@linkplain SlaveProgress#hasTables has that state}. From the agent's switch thread; may block.
     */
    default void flushBeforePause() {
        // A broker that buffers nothing.
    }

    /** Tells the address of a newly elected master, which may be this broker. Precedes the role switch, and also comes during a stop. */
    default void onMasterKnown(String address) {
        // A broker that forwards nothing.
    }

    /** Takes calls that the previous master had open when it exited. Any thread; must not block. */
    default void answerLostCalls(List<LostCall> calls) {
        // Their clients wait for their timeouts.
    }

    /**
     * The permit is about to be paused for some hundred milliseconds, and then given again, here or to another replica:
     * what clients send until then should be kept and passed on to the replica that is master then, not refused. Doing
     * nothing is safe.
     */
    void keepSends();

    /**
     * Returns when no write that saw the permit before it was paused can be appended any more. From the agent's switch
     * thread; may block.
     *
     * @throws Exception if that is not so: the master goes on as before
     */
    void awaitWritesEnd() throws Exception;

    /**
     * Sets the address from which a slave copies the log, when that has changed or was not known at
     * {@link #becomeSlave}.
     */
    void followHaAddress(String masterHaAddress);

    /** The acknowledgement rule that the configuration asks for. */
    AckRule wantedAckRule();

    /**
     * Puts an acknowledgement rule in force. A stronger one than the configuration's stays in force until this is
     * called again: the controllers count on it until then.
     */
    void useAckRule(AckRule rule);

    /**
     * Sets the {@code minInSyncReplicas} that applies unless the broker has a value of its own. From the return on the broker enforces
     * the result, and reports it in its {@link #durability}.
     */
    default void useGroupMinimum(int minimum) {
        // A broker whose minimum is always configured.
    }

    /**
     * Tries whether the store takes writes. Returns the reason if it doesn't, or another reason why this replica should
     * not be master.
     */
    Optional<String> probe();

    /** The same with a code for the reason. The agent calls only this method, on the thread that is named for {@link #probe}. */
    default Optional<Unfitness> probeFitness() {
        return probe().flatMap(Unfitness.Code.OTHER::because);
    }

    /**
     * Asks another replica's agent over the broker's own port for clients.
     *
     * @return the answer; fails when there is none within the time
     */
    CompletionStage<byte[]> askPeer(String address, byte[] question, long timeoutMs);

    /**
     * A number that rises while a role switch works through a backlog. A switch counts as hung when it has not risen for 30 s. From any
     * thread, and without touching the disk.
     */
    default long switchProgress() {
        return 0;
    }

    /** The offset below which no write waits for this broker's own disk. From any thread, and without touching the disk. */
    default long syncedOffset() {
        return Long.MAX_VALUE;
    }

    /**
     * Whether {@link #becomeMaster} can take a SyncStateSet with slaves that have not connected yet. They may lack the end of the log, so
     * consumers must not read it before the first permit. From any thread.
     */
    default boolean supportsKeptMembers() {
        return false;
    }

    /** Which part of the log the replica holds; empty if unknown. Called for each heartbeat, from any thread. */
    default Optional<LogExtent> logExtent() {
        return Optional.empty();
    }

    /** Finds the {@link #lastWriter}. Called once, before the first heartbeat and on the thread that starts the agent; may block. */
    default void findLastWriter(String ownAddress) throws IOException {
        // A broker that has no log from before controller mode.
    }

    /** Empty if the broker started with an empty log, or with one that has epochs. From any thread, and without touching the disk. */
    default Optional<LastWriter> lastWriter() {
        return Optional.empty();
    }

    /** Whether the store would accept a send; empty if unknown. From any thread, and without touching the disk. */
    default Optional<StoreCondition> storeCondition() {
        return Optional.empty();
    }

    /** The hash of the token by which other agents recognize this broker's requests; empty if it sends none. From any thread. */
    default String peerTokenDigest() {
        return "";
    }

    /** What the broker measures of its sends, its disk and its peers; empty if unknown. From any thread, and without blocking. */
    default Optional<HealthReport> health() {
        return Optional.empty();
    }

    /** The broker's long steps that are under way, for operators. From any thread, and without blocking. */
    default List<WorkProgress> work() {
        return List.of();
    }

    /**
     * The slaves that replicate this master's log, for operators. That includes those which {@link #slaves} omits because they may not join
     * the SyncStateSet yet. From any thread, and without blocking.
     */
    default List<Long> connectedSlaves() {
        return List.of();
    }

    /** The broker's release, for {@code mqctl features} and {@code mqctl doctor}; empty if unknown. From any thread. */
    default Optional<BrokerRelease> release() {
        return Optional.empty();
    }

    /** When the broker's TLS certificate expires; empty if it has none. From any thread. */
    default Optional<Instant> certificateExpiry() {
        return Optional.empty();
    }

    /** The settings from which the controllers derive what the group survives; empty if unknown. From any thread. */
    default Optional<Durability> durability() {
        return Optional.empty();
    }

    /**
     * The settings that change what clients get, in the form of {@link io.mqcontroller.proto.config.ClientSettings#changed}; empty if they
     * are not known. Called on the agent's thread, and must not block.
     */
    default Map<String, String> clientSettings() {
        return Map.of();
    }

    /** The results of comparing the replica's log with its master's; empty: it is never compared. From any thread. */
    default Optional<LogComparison> logComparison() {
        return Optional.empty();
    }

    /**
     * For people: what was cut off the log because the master did not have it, and where it is kept. From any thread.
     */
    default Optional<String> cutOff() {
        return Optional.empty();
    }

    /**
     * Compares the log now. The same order comes again until {@link #logComparison} says that it is carried out. From
     * any thread.
     */
    default void compareLog(ComparisonOrder order) {
        // A replica that never compares its log.
    }
}
