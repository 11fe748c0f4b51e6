package io.mqcontroller.agent.replication;

import io.mqcontroller.agent.config.AgentStoreConfig;
import io.mqcontroller.agent.core.reports.Work;
import io.mqcontroller.agent.jobs.FirstRetries;
import io.mqcontroller.agent.log.CopyCheck;
import io.mqcontroller.agent.metadata.ArrivingLog;
import io.mqcontroller.agent.metadata.tables.TopicGuard;
import io.mqcontroller.agent.peers.authentication.ReplicaAuthenticator;
import io.mqcontroller.agent.peers.authentication.SlaveAuthentication;
import io.mqcontroller.agent.peers.authentication.SlaveHandshake;
import io.mqcontroller.agent.peers.tls.Link;
import io.mqcontroller.agent.runtime.AgentFailure;
import io.mqcontroller.agent.runtime.Clock;
import java.io.IOException;
import java.net.ProtocolException;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import org.apache.rocketmq.common.utils.NetworkUtil;
import org.apache.rocketmq.logging.org.slf4j.Logger;
import org.apache.rocketmq.logging.org.slf4j.LoggerFactory;
import org.apache.rocketmq.remoting.common.RemotingHelper;
import org.apache.rocketmq.store.DefaultMessageStore;
import org.apache.rocketmq.store.config.MessageStoreConfig;
import org.apache.rocketmq.store.ha.HAClient;
import org.apache.rocketmq.store.ha.HAConnectionState;

/**
 * Replicates the master's commit log, in RocketMQ's protocol. It aligns the log before each connection, and confirms only what is intact
 * and, with {@code SYNC_FLUSH}, synced. It survives a full disk: touching a mapped page for which there is no space throws an error that is
 * no exception.
 */
public final class AgentHaClient implements HAClient, ArrivingLog.Client {
    private static final Logger LOG = LoggerFactory.getLogger("RocketmqBroker");
    private static final Logger STORE_LOG = LoggerFactory.getLogger("RocketmqStore");

    /** Time for a master to notice that its disk has failed. From then on it takes nobody out of the SyncStateSet. */
    private static final long STAYS_CONNECTED_MS = 5_000;

    private static final long LOOK_MS = 100;

    /** As RocketMQ's interval between attempts. The role wakes the client sooner. */
    private static final long RETRY_MS = 5_000;

    /** The master closes the connection of a silent slave. */
    private static final long MAX_PAUSE_MS = 2_000;

    private final ConfirmedHaService service;
    private final DefaultMessageStore store;
    private final EpochFile epochs;
    private final SlaveLogPreparation preparation;
    private final StoreReserve reserve;
    private final BooleanSupplier inSyncStateSet;
    private final TopicGuard topics;
    private final ClientThread thread = new ClientThread();
    private final ByteBuffer buffer = ByteBuffer.allocate(FrameHeader.MAX_FRAME_BYTES);
    private final TransferRate rate = new TransferRate();
    private volatile LongSupplier heardMasterEnd = () -> 0;
    private volatile BooleanSupplier dispensable = () -> false;
    private volatile long brokerId;

    private volatile Assigned assigned = new Assigned(0, "", "");
    /** As {@link #assigned}, with the master's own word where the controllers know no replication address. */
    private volatile Assigned expected = assigned;

    /** RocketMQ's copies of the master's addresses; null: none. Name servers and clients can replace them. */
    private volatile String routedAddress;

    private volatile String routedHaAddress;

    private volatile HAConnectionState state = HAConnectionState.READY;
    private volatile Optional<Link> link = Optional.empty();
    private volatile HaHandshake handshake = new HaHandshake(List.of(), 0);
    private volatile long lastReadMs = Clock.monotonicMs();
    private volatile long lastWriteMs = lastReadMs;

    /** Begins when the first bytes of a connection have come, because an empty log does not know where the master's begins. */
    private volatile Optional<BulkCopy> bulk = Optional.empty();

    private boolean wasFarBehind;

    /** When the present attempt began, and when its alignment ended. Clients may wait for these steps, so the log names their times. */
    private long attemptMs;

    private long alignedMs;

    private record Assigned(long id, String address, String haAddress) {}

    AgentHaClient(
            ConfirmedHaService service,
            EpochFile epochs,
            SlaveLogPreparation preparation,
            BooleanSupplier inSyncStateSet,
            TopicGuard topics) {
        this.service = service;
        this.epochs = epochs;
        this.preparation = preparation;
        this.inSyncStateSet = inSyncStateSet;
        this.topics = topics;
        store = service.getDefaultMessageStore();
        reserve = new StoreReserve(store);
    }

    /** Neither may block. */
    void paceBy(LongSupplier masterEnd, BooleanSupplier groupHasItsMinimum) {
        heardMasterEnd = masterEnd;
        dispensable = () -> !inSyncStateSet.getAsBoolean() && groupHasItsMinimum.getAsBoolean();
    }

    /** Ends the present replication, and begins that from this master as soon as its replication address is known. */
    void follow(String masterAddress, long ownId) {
        shutdown();
        brokerId = ownId;
        routedAddress = masterAddress;
        routedHaAddress = null;
        start();
    }

    /**
     * Sets the master as the controllers have named it; an empty address is not known. These addresses overrule RocketMQ's copies,
     * because another log would make this slave truncate its own.
     */
    public void assign(long id, String address, String haAddress) {
        assigned = new Assigned(id, address, haAddress);
        expected = assigned;
    }

    @Override
    public void start() {
        state = HAConnectionState.READY;
        thread.start(AgentFailure.ifEnds(this::run));
    }

    /** Returns when nothing more is appended. */
    @Override
    public void shutdown() {
        thread.stop(this::closeMaster);
    }

    /** Ends the client permanently. */
    void close() {
        shutdown();
        thread.close();
    }

    boolean isStopped() {
        return thread.isStopped();
    }

    private void run() {
        FirstRetries retries = new FirstRetries();
        long quietSinceMs = Clock.monotonicMs();
        while (!isStopped()) {
            String failure = "the master does not lead yet, or the logs cannot be aligned";
            try {
                attemptMs = Clock.monotonicMs();
                truncateHalfMessage();
                if (connectOnce()) {
                    long keep = agreedEnd();
                    retries.onSuccess();
                    replicate(link.orElseThrow(), keep);
                }
            } catch (IOException e) {
                failure = e.toString();
            } catch (RuntimeException | Error e) {
                failure = e.toString();
                STORE_LOG.warn("replication from " + getHaMasterAddress() + " has failed, and will be restarted", e);
            }
            if (state == HAConnectionState.TRANSFER) {
                STORE_LOG.info("replication from {} has ended: {}", getHaMasterAddress(), failure);
                quietSinceMs = Clock.monotonicMs();
            } else if (Clock.monotonicMs() - quietSinceMs >= RETRY_MS && !isStopped()) {
                STORE_LOG.warn("the connect to master {} failed: {}", getHaMasterAddress(), failure);
                quietSinceMs = Clock.monotonicMs();
            }
            closeMaster();
            link = Optional.empty();
            state = HAConnectionState.READY;
            // What has arrived may not be synced yet.
            store.getCommitLog().getFlushManager().wakeUpFlush();
            thread.pause(retries.nextPauseMs(RETRY_MS));
        }
    }

    private void truncateHalfMessage() {
        long end = service.truncateInvalidMsg();
        if (end >= 0) {
            epochs.truncateSuffixByOffset(end);
        }
    }

    /** Connects only when the log agrees with the master's. */
    private boolean connectOnce() throws IOException {
        Assigned now = assigned;
        String master = now.address().isEmpty() ? getMasterAddress() : now.address();
        boolean known = master != null && !master.isEmpty() && getHaMasterAddress() != null;
        return known
                && !store.isShutdown()
                && !reserve.isReached()
                && thread.interruptibly(() -> preparation.awaitPlan(master))
                && (inSyncStateSet.getAsBoolean() || !preparation.postponesTruncation(this::replicates))
                && (preparation.prepare(master) || preparation.mustGoByEpochs(this::replicates))
                && thread.interruptibly(() -> confirmHaAddress() && shakeHands(now));
    }

    /**
     * Asks an unmodified master for its replication address, which any client could replace in its route. The route serves only until
     * the master has responded. Returns false if the master does not lead yet.
     */
    private boolean confirmHaAddress() {
        Assigned now = assigned;
        if (now.address().isEmpty() || !now.haAddress().isEmpty()) {
            expected = now;
            return true;
        }
        String earlier = expected.address().equals(now.address()) ? expected.haAddress() : "";
        try {
            Optional<String> named = service.authenticator().replicationAddressOf(now.address());
            if (named.filter(String::isEmpty).isPresent()) {
                return false;
            }
            expected = new Assigned(now.id(), now.address(), named.orElse(earlier));
            return true;
        } catch (InterruptedException stopped) {
            return false;
        }
    }

    private boolean shakeHands(Assigned aligned) throws IOException {
        String address = getHaMasterAddress();
        // The address must be that of the master with which the log was aligned, and the controllers must have named
        // that master.
        if (address == null || aligned.address().isEmpty() || !aligned.address().equals(assigned.address())) {
            return false;
        }
        state = HAConnectionState.HANDSHAKE;
        alignedMs = Clock.monotonicMs();
        ReplicaAuthenticator rules = service.authenticator();
        MessageStoreConfig config = store.getMessageStoreConfig();
        SlaveAuthentication.Accepted accepted = service.authentication()
                .connect(
                        address,
                        rules.tlsOfMaster(aligned.id(), preparation.masterTls()),
                        new SlaveHandshake(brokerId, config.isSyncFromLastFile(), config.isAsyncLearner(), false),
                        config.getHaHousekeepingInterval());
        link = Optional.of(accepted.link());
        handshake = HaHandshake.read(accepted.header(), accepted.link());
        // Checked after the link is published: a stop has either closed it, or shows here.
        return !isStopped();
    }

    /** Aligns by epochs, as an unmodified slave does. Usually the preparation has left nothing to truncate. */
    private long agreedEnd() throws ProtocolException {
        long end = store.getMaxPhyOffset();
        Optional<Long> common = epochs.starts().isEmpty() ? Optional.of(end) : epochs.agreesUntil(end, handshake);
        return common.filter(offset -> offset >= end || store.isOffsetAligned(offset))
                .orElseThrow(() -> new ProtocolException("the epochs " + epochs.starts() + " and the master's "
                        + handshake.epochs() + " name no common message"));
    }

    private void replicate(Link connected, long keep) throws IOException {
        long acceptedMs = Clock.monotonicMs();
        boolean keepsAll = keep > 0 && keep >= store.getMaxPhyOffset();
        if (!keepsAll) {
            preparation.saveAndTruncate(keep, OptionalLong.of(keep));
        }
        bulk = Optional.empty();
        connected.prepareForReplication();
        LogReceiver receiver = new LogReceiver(store, epochs, connected, buffer, new Rules());
        receiver.report();
        long reportedMs = Clock.monotonicMs();
        // The master need not wait for the next two steps. They concern only what follows the reported end.
        if (keepsAll) {
            // It erases what a crash may have left there.
            preparation.saveAndTruncate(keep, OptionalLong.of(keep));
        }
        epochs.beforeCopying(store.getMaxPhyOffset(), handshake.epochs());
        lastReadMs = Clock.monotonicMs();
        state = HAConnectionState.TRANSFER;
        STORE_LOG.info(
                "replicating from {} at offset {}: alignment {} ms, handshake {} ms, first report {} ms, ready {} ms later",
                getHaMasterAddress(),
                store.getMaxPhyOffset(),
                alignedMs - attemptMs,
                acceptedMs - alignedMs,
                reportedMs - acceptedMs,
                lastReadMs - reportedMs);
        receiver.run();
    }

    /** Applies this slave's rules to one connection. */
    private final class Rules implements LogReceiver.Slave {
        private final CopyCheck copied = new CopyCheck(store, topics::onReceived);
        private long endAtHandshake = store.getMaxPhyOffset();

        @Override
        public void onRead(int bytes) {
            if (bytes > 0) {
                lastReadMs = Clock.monotonicMs();
                rate.add(bytes, lastReadMs);
                limitRate();
            }
            if (store.isShutdown()) {
                // The master's sends would wait for as long as it stays connected.
                throw new IllegalStateException("the store is closing; replication ends");
            }
            if (bytes > 0 && reserve.isReached()) {
                throw new IllegalStateException("the disk is almost full; replication resumes when space is available");
            }
        }

        /** A group that lacks this slave to accept writes gets it as fast as possible. */
        private void limitRate() {
            long end = store.getMaxPhyOffset();
            long nowMs = lastReadMs;
            if (end > endAtHandshake) {
                endAtHandshake = Long.MAX_VALUE;
                bulk = Optional.of(new BulkCopy(end, masterEnd(), nowMs));
            }
            wasFarBehind |= uncopiedBytes() >= BulkCopy.MIN_BYTES;
            if (wasFarBehind && inSyncStateSet.getAsBoolean()) {
                wasFarBehind = false;
                // RocketMQ's period of a minute has covered gigabytes.
                ((AgentStoreConfig) store.getMessageStoreConfig()).requestQueueSync();
            }
            if (bulk.isPresent()) {
                long limit = dispensable.getAsBoolean()
                        ? store.getMessageStoreConfig().getMaxHaTransferByteInSecond()
                        : Long.MAX_VALUE;
                long pauseMs = bulk.get().pauseMs(end, masterEnd(), limit, nowMs);
                if (pauseMs > 0) {
                    thread.pause(Math.min(pauseMs, MAX_PAUSE_MS));
                }
            }
        }

        /**
         * Cuts off a torn message that has just come. Confirmed, it would be acknowledged; and were this slave elected, its next start
         * would cut off all that followed. A master that stays goes on without this slave, which then copies the log as it is.
         */
        @Override
        public void check() throws IOException {
            if (!inSyncStateSet.getAsBoolean()) {
                // The master counts this slave before the slave learns of it, but admits it only beyond this offset.
                copied.skipUntil(handshake.logEnd());
            }
            OptionalLong torn = copied.firstTorn();
            if (torn.isPresent()) {
                LOG.warn(
                        "agent: the message at {} that came from {} is corrupt and was rejected; check the"
                                + " disks of both brokers",
                        torn.getAsLong(),
                        getMasterAddress());
                StoreTruncation.cut(store, torn.getAsLong());
                stayConnected();
                throw new IOException("a message is corrupt");
            }
        }

        private void stayConnected() {
            long beganMs = Clock.monotonicMs();
            while (!isStopped()
                    && inSyncStateSet.getAsBoolean()
                    && Clock.monotonicMs() - beganMs < STAYS_CONNECTED_MS) {
                thread.pause(LOOK_MS);
            }
        }

        @Override
        public void awaitTopics() throws IOException {
            if (!topics.awaitTopics()) {
                throw new IOException("the topics of new messages could not be fetched");
            }
        }

        @Override
        public void onReported() {
            lastWriteMs = Clock.monotonicMs();
        }
    }

    private long masterEnd() {
        return Math.max(handshake.logEnd(), heardMasterEnd.getAsLong());
    }

    /** The lag of a slave that replicates outside the SyncStateSet; otherwise 0. For any thread. */
    long uncopiedBytes() {
        return getCurrentState() == HAConnectionState.TRANSFER && bulk.isPresent() && !inSyncStateSet.getAsBoolean()
                ? Math.max(0, masterEnd() - store.getMaxPhyOffset())
                : 0;
    }

    Optional<String> backlogProblem() {
        return uncopiedBytes() >= BulkCopy.MIN_BYTES
                ? Optional.of("it is " + Work.COPY_LOG.activity())
                : Optional.empty();
    }

    /** Returns "tls" or "plaintext" while it replicates. For any thread. */
    Optional<String> linkState() {
        return link.filter(_ -> getCurrentState() == HAConnectionState.TRANSFER)
                .map(present -> present.isEncrypted() ? "tls" : "plaintext");
    }

    private boolean replicates() {
        try {
            return thread.interruptibly(() -> {
                try (SocketChannel channel =
                        RemotingHelper.connect(NetworkUtil.string2SocketAddress(getHaMasterAddress()), 500)) {
                    return channel != null;
                }
            });
        } catch (IOException e) {
            return false;
        }
    }

    @Override
    public int newestKnownEpoch() {
        return Math.max(handshake.lastEpoch(), epochs.lastEpoch());
    }

    @Override
    public long lastReadMs() {
        return lastReadMs;
    }

    @Override
    public void wakeup() {
        thread.wakeUp();
    }

    @Override
    public void closeMaster() {
        link.ifPresent(Link::close);
    }

    @Override
    public void updateMasterAddress(String address) {
        routedAddress = address;
    }

    @Override
    public void updateHaMasterAddress(String address) {
        boolean changed = !Objects.equals(address, routedHaAddress);
        routedHaAddress = address;
        if (changed) {
            wakeup();
        }
    }

    @Override
    public String getMasterAddress() {
        return routedAddress;
    }

    /** The controllers' word, else the master's, else the route's; null if there is none. */
    @Override
    public String getHaMasterAddress() {
        return Stream.of(assigned.haAddress(), expected.haAddress(), routedHaAddress)
                .filter(address -> address != null && !address.isEmpty())
                .findFirst()
                .orElse(null);
    }

    @Override
    public long getLastReadTimestamp() {
        return wallMsOf(lastReadMs);
    }

    @Override
    public long getLastWriteTimestamp() {
        return wallMsOf(lastWriteMs);
    }

    private static long wallMsOf(long monotonicMs) {
        return System.currentTimeMillis() - (Clock.monotonicMs() - monotonicMs);
    }

    @Override
    public HAConnectionState getCurrentState() {
        return isStopped() ? HAConnectionState.SHUTDOWN : state;
    }

    @Override
    public void changeCurrentState(HAConnectionState next) {
        throw new UnsupportedOperationException("only the client's thread changes its state");
    }

    @Override
    public long getTransferredByteInSecond() {
        return rate.inLastSecond(Clock.monotonicMs());
    }
}
