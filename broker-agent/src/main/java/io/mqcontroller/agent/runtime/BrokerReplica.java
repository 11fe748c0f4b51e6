package io.mqcontroller.agent.runtime;

import io.mqcontroller.agent.core.AckRule;
import io.mqcontroller.agent.core.CommitRule;
import io.mqcontroller.agent.core.LostCall;
import io.mqcontroller.agent.core.SlaveProgress;
import io.mqcontroller.agent.core.Unfitness;
import io.mqcontroller.agent.core.replica.LogPosition;
import io.mqcontroller.agent.core.replica.MasterRole;
import io.mqcontroller.agent.core.replica.SlaveRole;
import io.mqcontroller.agent.core.replica.StoreCondition;
import io.mqcontroller.proto.controller.LogOrder;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * Lets the agent's runtime control its broker without knowing RocketMQ, so that tests can run it with a broker in memory.
 *
 * <p>Besides these methods the broker keeps one promise: it asks the {@code WritePermit} before it takes a write and
 * before it acknowledges one.
 *
 * <p>Threads: {@link #becomeMaster}, {@link #becomeSlave}, {@link #awaitWritesEnd} and {@link #leaveGroup} come from the
 * agent's switch thread, one call at a time, and may block. Unless its comment says otherwise, any other method comes from the
 * agent's own thread and must return within milliseconds: while it runs, no lease is renewed.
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
    void leaveGroup() throws Exception;

    /**
     * From the return on, a write is acknowledged only when all these members hold it (if the ack rule is "all in
     * sync"), or counts them for the least number of replicas that it wants. While a change of the SyncStateSet is
     * under way it is the union of the old and the new set.
     *
     * @param recorded how many of the members the controllers have confirmed; see {@link CommitRule}
     * @param withholds a replica outside the set may be electable. From the return on, the broker acknowledges no write, confirms no
     *     change of its metadata, and lets consumers read no further message
     */
    void acknowledgeBy(SortedSet<Long> members, int recorded, boolean withholds);

    /** Whether this master can withhold now. If not, the agent has the controllers drop the former members, which ends the withholding. */
    boolean mayWithhold();

    /**
     * Begins to prepare a switchover or a graceful stop while this master still writes, for example by connecting to the successor.
     * The master may keep its role after all.
     *
     * @return completes when the broker is ready; a failure rejects a switchover. The agent cancels it when it stops waiting
     */
    CompletableFuture<Void> prepareHandOver(String successorAddress);

    /**
     * Stores and replicates what is buffered, after {@link #prepareHandOver}, so that little is left for {@link #awaitWritesEnd}. Writes
     * continue until the successor {@linkplain SlaveProgress#hasTables has that state}. From the agent's switch thread; may block.
     */
    void flushBeforePause();

    /** Tells the address of a newly elected master, which may be this broker. Precedes the role switch, and also comes during a stop. */
    void onMasterKnown(String address);

    /** Keeps this broker from registering as master with the name servers for so long. It serves clients meanwhile. */
    void delayRoute(long ms);

    /** Takes calls that the previous master had open when it exited. Any thread; must not block. */
    void answerLostCalls(List<LostCall> calls);

    /**
     * The permit is about to be paused for some hundred milliseconds, and then given again, here or to another replica:
     * what clients send until then should be kept and passed on to the replica that is master then, not refused.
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
     * the result, and reports it in its {@link #minInSyncReplicas}.
     */
    void useGroupMinimum(int minimum);

    /** Tries whether the store takes writes, and returns why this replica should not be master. From a job; may block. */
    Optional<Unfitness> probeFitness();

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
    long switchProgress();

    /** The offset below which no write waits for this broker's own disk. From any thread, and without touching the disk. */
    long syncedOffset();

    /** Finds {@link ReplicaDescription#lastWriter}. Called once, before the first heartbeat and on the thread that starts the agent; may block. */
    void findLastWriter(String ownAddress) throws IOException;

    /** From any thread, and without touching the disk. */
    StoreCondition storeCondition();

    /** From any thread. */
    int minInSyncReplicas();

    /** Called for each heartbeat. */
    ReplicaDescription describe();

    /** Compares the log now. The same order comes again until the {@link ReplicaDescription#status} has its number. From any thread. */
    void compareLog(LogOrder order);
}
