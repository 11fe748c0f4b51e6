package io.mqcontroller.agent.config;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.IntUnaryOperator;
import org.apache.rocketmq.store.MessageStore;
import org.apache.rocketmq.store.config.MessageStoreConfig;

/**
 * The store's configuration, with the acknowledgement rule under the agent's control: the broker acknowledges by "all
 * in sync" until the agent has allowed less. The controllers elect at once where they count on that rule, so an
 * operator who weakens it while the broker runs must not be ahead of them.
 */
public final class AgentStoreConfig extends MessageStoreConfig {
    private volatile boolean weakerRuleAllowed;

    /** RocketMQ lists every field as a key, unless its name begins with "this". */
    private volatile IntUnaryOperator thisExpirable = IntUnaryOperator.identity();

    private volatile boolean thisRetentionWritten;

    private volatile long thisSyncRequestWallMs;

    private volatile boolean thisMinimumIsWritten;
    private volatile int thisMinimum = 1;
    private int thisGroupMinimum = 1;

    /** The size of the accepted message that a thread is storing again; 0: it is storing a new one. */
    @SuppressWarnings("ThreadLocalUsage") // Each store has its own.
    private final ThreadLocal<Integer> thisCopyBytes = ThreadLocal.withInitial(() -> 0);

    /** How long this store keeps its messages, unless one of them is pending or unconsumed. */
    public static Duration retentionOf(MessageStore store) {
        return Duration.ofHours(((AgentStoreConfig) store.getMessageStoreConfig()).configuredRetentionHours());
    }

    int configuredRetentionHours() {
        return super.getFileReservedTime();
    }

    /** Only a value that a person has written gets here. */
    @Override
    public void setFileReservedTime(int hours) {
        super.setFileReservedTime(hours);
        thisRetentionWritten = true;
    }

    /** Makes {@code fileReservedTime} unset again. The hold on unconsumed messages returns before the time becomes shorter. */
    void unsetRetention(int defaultHours) {
        thisRetentionWritten = false;
        super.setFileReservedTime(defaultHours);
    }

    /** Whether {@code fileReservedTime} is set. Otherwise an expired file stays for consumers that have not read it. */
    public boolean hasWrittenRetention() {
        return thisRetentionWritten;
    }

    /** @param expirable tells how many of the log's first so many files may expire; it does no I/O, and does not throw */
    public void limitExpiryBy(IntUnaryOperator expirable) {
        thisExpirable = expirable;
    }

    /** For RocketMQ only, whose cleaner deletes nothing behind a file that has not expired. The agent uses {@link #retentionOf}. */
    @Override
    public int getFileReservedTime() {
        return thisExpirable.applyAsInt(1) == 0 ? Integer.MAX_VALUE : configuredRetentionHours();
    }

    /** Ends a round of RocketMQ's cleaner before the first file that must stay. A forced deletion continues in the next round. */
    @Override
    public int getDeleteFileBatchMax() {
        int expirable = thisExpirable.applyAsInt(super.getDeleteFileBatchMax());
        // The hold may have moved back since the cleaner asked for the retention.
        return expirable == 0 && isCleanFileForciblyEnable() ? super.getDeleteFileBatchMax() : Math.max(1, expirable);
    }

    /** Lifts the limits below for this thread, as far as a copy of this size needs; 0 restores them. */
    public void exemptCopyOf(int bytes) {
        thisCopyBytes.set(bytes);
    }

    private int unlessCopying(int limit, int lifted) {
        return thisCopyBytes.get() > 0 ? Math.max(limit, lifted) : limit;
    }

    @Override
    public int getMaxMessageSize() {
        return Math.max(super.getMaxMessageSize(), thisCopyBytes.get());
    }

    /** A pop's checkpoint is a timed message. The lifted value still fits an {@code int} in milliseconds. */
    @Override
    public int getTimerMaxDelaySec() {
        return unlessCopying(super.getTimerMaxDelaySec(), Integer.MAX_VALUE / 1_000);
    }

    @Override
    public int getTimerCongestNumEachSlot() {
        return unlessCopying(super.getTimerCongestNumEachSlot(), Integer.MAX_VALUE);
    }

    @Override
    public int getMaxLmqConsumeQueueNum() {
        return unlessCopying(super.getMaxLmqConsumeQueueNum(), Integer.MAX_VALUE);
    }

    /** Makes RocketMQ sync all queues in its next round. After a crash it reads the commit log from the last such sync. */
    public void requestQueueSync() {
        thisSyncRequestWallMs = System.currentTimeMillis();
    }

    /** Has passed exactly if RocketMQ's last sync of all queues preceded the request. */
    @Override
    public int getFlushConsumeQueueThoroughInterval() {
        return (int) Math.min(
                super.getFlushConsumeQueueThoroughInterval(),
                Math.abs(System.currentTimeMillis() - thisSyncRequestWallMs));
    }

    /** Warns that the log may need more disk space than its retention suggests. */
    Optional<String> shortRetention() {
        long waitHours = TimeUnit.MILLISECONDS.toHours(
                Math.min(getTimerMaxDelaySec() * 1_000L, (long) getTimerRollWindowSlot() * getTimerPrecisionMs()));
        return isTimerWheelEnable() && configuredRetentionHours() < waitHours
                ? Optional.of("fileReservedTime is " + configuredRetentionHours()
                        + " h, but pending timed messages keep the commit log for up to " + waitHours
                        + " h; size the disk for that, or lower timerMaxDelaySec")
                : Optional.empty();
    }

    @Override
    public boolean isAllAckInSyncStateSet() {
        return super.isAllAckInSyncStateSet() || !weakerRuleAllowed;
    }

    /** After a cut of the log RocketMQ's threads for that count their batches anew, and queues miss messages from then on. */
    @Override
    public boolean isEnableBuildConsumeQueueConcurrently() {
        return false;
    }

    /** Tells people what the configuration asks for in vain. */
    Optional<String> overruled() {
        return super.isEnableBuildConsumeQueueConcurrently()
                ? Optional.of("enableBuildConsumeQueueConcurrently is treated as false, because queues would miss"
                        + " messages after a failover")
                : Optional.empty();
    }

    /** Whether the configuration asks for "all in sync", whichever rule is in force. */
    public boolean wantsAllInSync() {
        return super.isAllAckInSyncStateSet();
    }

    public void useAllInSync(boolean allInSync) {
        weakerRuleAllowed = !allInSync;
    }

    /** Whether {@code minInSyncReplicas} was set, at the start or since. Otherwise it follows the group. */
    public boolean isMinimumWritten() {
        return thisMinimumIsWritten;
    }

    /** Makes {@code minInSyncReplicas} follow the group again. */
    synchronized void unsetMinimum() {
        thisMinimumIsWritten = false;
        deriveMinimum();
    }

    /** Sets the minimum that the controllers have decided for the group. */
    public synchronized void useGroupMinimum(int minimum) {
        thisGroupMinimum = minimum;
        deriveMinimum();
    }

    @Override
    public int getMinInSyncReplicas() {
        return thisMinimum;
    }

    @Override
    public synchronized void setMinInSyncReplicas(int minimum) {
        thisMinimumIsWritten = true;
        enforceMinimum(minimum);
    }

    @Override
    public synchronized void setInSyncReplicas(int copies) {
        super.setInSyncReplicas(copies);
        deriveMinimum();
    }

    @Override
    public synchronized void setAllAckInSyncStateSet(boolean allAck) {
        super.setAllAckInSyncStateSet(allAck);
        deriveMinimum();
    }

    /**
     * All-ack ignores {@code inSyncReplicas}, so that number of copies becomes a floor. Without all-ack a minimum would stop writes, but
     * protect none.
     */
    private void deriveMinimum() {
        if (!thisMinimumIsWritten) {
            enforceMinimum(wantsAllInSync() ? Math.max(thisGroupMinimum, getInSyncReplicas()) : 1);
        }
    }

    private void enforceMinimum(int minimum) {
        thisMinimum = minimum;
        // The response to getBrokerConfig reads RocketMQ's field.
        super.setMinInSyncReplicas(minimum);
    }
}
