package io.mqcontroller.agent.replication;

import io.mqcontroller.agent.compat.DispatcherLoop;
import io.mqcontroller.agent.compat.StoreInternals;
import io.mqcontroller.agent.compat.WakeableHaClient;
import io.mqcontroller.agent.config.AgentStoreConfig;
import io.mqcontroller.agent.core.reports.ReplicationEncryption.ToMaster;
import io.mqcontroller.agent.core.reports.Work;
import io.mqcontroller.agent.jobs.FirstRetries;
import io.mqcontroller.agent.log.CopyCheck;
import io.mqcontroller.agent.log.LogRanges;
import io.mqcontroller.agent.metadata.tables.TopicGuard;
import io.mqcontroller.agent.peers.authentication.ReplicaAuthenticator;
import io.mqcontroller.agent.peers.authentication.SlaveAuthentication;
import io.mqcontroller.agent.peers.tls.Link;
import io.mqcontroller.agent.peers.tls.ReplicationTls;
import io.mqcontroller.agent.replication.SyncedConfirmations.Confirmation;
import io.mqcontroller.agent.runtime.Clock;
import java.io.IOException;
import java.net.SocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import javax.net.ssl.SSLException;
import org.apache.rocketmq.common.utils.NetworkUtil;
import org.apache.rocketmq.logging.org.slf4j.Logger;
import org.apache.rocketmq.logging.org.slf4j.LoggerFactory;
import org.apache.rocketmq.remoting.common.RemotingHelper;
import org.apache.rocketmq.store.DefaultMessageStore;
import org.apache.rocketmq.store.ha.HAConnectionState;
import org.apache.rocketmq.store.ha.autoswitch.AutoSwitchHAService;
import org.apache.rocketmq.store.ha.io.HAWriter;

/**
 * RocketMQ's client that copies the master's log, made to begin at once, to confirm only what is whole and, with {@code SYNC_FLUSH},
 * synced, and to survive a full disk. The log is mapped into memory: touching a page for which there is no room throws an error that is
 * no exception, and RocketMQ's thread would end by it, without closing its connection, and never be started again.
 */
public class AgentHaClient extends WakeableHaClient {
    private static final Logger LOG = LoggerFactory.getLogger("RocketmqBroker");

    /** Time for a master to notice that its disk has failed. From then on it takes nobody out of the SyncStateSet. */
    private static final long STAYS_CONNECTED_NANOS = TimeUnit.SECONDS.toNanos(5);

    private static final long LOOK_MS = 100;

    /** As RocketMQ's own interval between attempts. */
    private static final long CONNECT_WARNING_MS = 5_000;

    /** The master closes the connection of a silent slave. */
    private static final long MAX_PAUSE_MS = 2_000;

    private static final long TLS_TIMEOUT_MS = 10_000;

    private final DefaultMessageStore store;
    private final EpochFile epochs;
    private final SlaveLogPreparation preparation;
    private final StoreReserve reserve;
    private final BooleanSupplier inSyncStateSet;
    private volatile LongSupplier heardMasterEnd = () -> 0;
    private volatile BooleanSupplier dispensable = () -> false;
    private final TopicGuard topics;
    private final SlaveAuthentication authentication;
    private final Supplier<ReplicaAuthenticator> rules;
    /** Empty unless the present connection is encrypted. */
    private volatile Optional<Link> encrypted = Optional.empty();

    private volatile Assigned assigned = new Assigned(0, "", "");
    /** As {@link #assigned}, with the master's own word where the controllers know no replication address. */
    private volatile Assigned expected = assigned;

    private volatile HaHandshake handshake;
    /** Empty before the handshake of a connection is over. */
    private Optional<CopyCheck> copied = Optional.empty();

    /** Empty then, too, and always without {@code SYNC_FLUSH}. */
    private Optional<SyncedConfirmations> synced = Optional.empty();

    private long connectedNanos;
    /** Begins when the first bytes of a connection have come, because an empty log does not know where the master's begins. */
    private volatile Optional<BulkCopy> bulk = Optional.empty();

    private boolean wasFarBehind;
    private long endAtHandshake;
    private volatile FirstRetries retries = new FirstRetries();

    private record Assigned(long id, String address, String haAddress) {}

    AgentHaClient(
            AutoSwitchHAService service,
            DefaultMessageStore store,
            EpochFile epochs,
            Long brokerId,
            SlaveLogPreparation preparation,
            BooleanSupplier inSyncStateSet,
            TopicGuard topics,
            SlaveAuthentication authentication,
            Supplier<ReplicaAuthenticator> rules)
            throws IOException {
        super(service, store, epochs, brokerId);
        this.store = store;
        this.epochs = epochs;
        this.preparation = preparation;
        this.inSyncStateSet = inSyncStateSet;
        this.topics = topics;
        this.authentication = authentication;
        this.rules = rules;
        reserve = new StoreReserve(store);
    }

    /** Neither may block. */
    void paceBy(LongSupplier masterEnd, BooleanSupplier groupHasItsMinimum) {
        heardMasterEnd = masterEnd;
        dispensable = () -> !inSyncStateSet.getAsBoolean() && groupHasItsMinimum.getAsBoolean();
    }

    /** RocketMQ warns of each failure, so the quick retries happen here. A client that is stopped has not failed. */
    @Override
    public boolean connectMaster() throws IOException {
        long beganNanos = System.nanoTime();
        while (!isStopped() && !connectOnce()) {
            if (Clock.msSince(beganNanos) >= CONNECT_WARNING_MS) {
                return false;
            }
            waitForRunning(CONNECT_WARNING_MS);
        }
        return true;
    }

    /** Connects only when the log agrees with the master's. */
    private boolean connectOnce() throws IOException {
        Assigned now = assigned;
        String master = now.address().isEmpty() ? getMasterAddress() : now.address();
        boolean known = master != null && !master.isEmpty() && getHaMasterAddress() != null;
        return known
                && !store.isShutdown()
                && !reserve.isReached()
                && interruptibly(() -> preparation.awaitPlan(master))
                && (inSyncStateSet.getAsBoolean() || !preparation.postponesTruncation(this::replicates))
                && (preparation.prepare(master) || preparation.mustGoByEpochs(this::replicates))
                && connectLink(now.id(), getHaMasterAddress());
    }

    /**
     * Sets the master as the controllers have named it; an empty address is not known. Name servers and clients can replace
     * RocketMQ's copies of the addresses, and another log would make this slave truncate its own.
     */
    public void assign(long id, String address, String haAddress) {
        assigned = new Assigned(id, address, haAddress);
        expected = assigned;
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
            Optional<String> named = rules.get().replicationAddressOf(now.address());
            if (named.filter(String::isEmpty).isPresent()) {
                return false;
            }
            expected = new Assigned(now.id(), now.address(), named.orElse(earlier));
        } catch (InterruptedException stopped) {
            return false;
        }
        if (!expected.haAddress().isEmpty()) {
            updateHaMasterAddress(expected.haAddress());
        }
        return true;
    }

    private boolean isConnectedAsAssigned() throws IOException {
        String named = assigned.haAddress();
        String haAddress = named.isEmpty() ? expected.haAddress() : named;
        return haAddress.isEmpty()
                || NetworkUtil.string2SocketAddress(haAddress)
                        .equals(StoreInternals.socketOf(this).getRemoteAddress());
    }

    private boolean connectLink(long masterId, String address) throws IOException {
        ReplicationTls tls = rules.get().tls();
        encrypted = Optional.empty();
        try {
            boolean encrypts = tls.appliesTo(rules.get().tlsOfMaster(masterId, preparation.masterTls()));
            if (interruptibly(this::confirmHaAddress)
                    && super.connectMaster()
                    && isConnectedAsAssigned()
                    && (!encrypts || interruptibly(() -> encrypt(tls, address)))) {
                return true;
            }
        } catch (SSLException e) {
            authentication.onTlsFailure(e);
        } catch (IOException e) {
            LOG.debug("agent: the TLS handshake with " + address + " did not finish", e);
        }
        closeMaster();
        return false;
    }

    private boolean encrypt(ReplicationTls tls, String address) throws IOException {
        Link link = new Link(StoreInternals.socketOf(this), TLS_TIMEOUT_MS);
        encrypted = Optional.of(link);
        tls.connect(link, address);
        link.prepareForReplication();
        return true;
    }

    /** The closed link stays in place until the next connection, so that no late write leaves in plaintext. */
    @Override
    public void closeMaster() {
        super.closeMaster();
        encrypted.ifPresent(Link::close);
    }

    @Override
    public int newestKnownEpoch() {
        return Math.max(handshake.lastEpoch(), epochs.lastEpoch());
    }

    /** For any thread. */
    ToMaster linkState() {
        if (isStopped() || getCurrentState() != HAConnectionState.TRANSFER) {
            return ToMaster.NONE;
        }
        return encrypted.isPresent() ? ToMaster.TLS : ToMaster.PLAINTEXT;
    }

    @Override
    public void init() throws IOException {
        super.init();
        retries = new FirstRetries();
        StoreInternals.afterEachRead(this, (read, bytes) -> {
            if (bytes > 0) {
                onBytesRead();
            }
            synced.ifPresent(confirmations -> confirmations.afterRead(bytes));
            if (store.isShutdown()) {
                // It drops appends from now on, and the master's sends would wait for as long as it stays connected.
                throw new IllegalStateException("the store is closing; replication ends");
            }
            if (reserve.isReached()) {
                throw new IllegalStateException("the disk is almost full; replication resumes when space is available");
            }
            if (getCurrentState() == HAConnectionState.TRANSFER) {
                limitRate();
            } else if (getCurrentState() == HAConnectionState.HANDSHAKE) {
                authentication.onRead(read);
                HaHandshake.parse(read).ifPresentOrElse(this::onHandshake, this::giveUpIfOverdue);
            }
        });
        LinkStreams streams = new LinkStreams(() -> encrypted);
        StoreInternals.wrapReader(this, streams::reader);
        StoreInternals.wrapWriter(this, streams::writer);
        StoreInternals.wrapWriter(this, writer -> new HAWriter() {
            @Override
            public boolean write(SocketChannel channel, ByteBuffer frame) throws IOException {
                // The client uses its buffer again.
                ByteBuffer copy =
                        ByteBuffer.allocate(frame.remaining()).put(frame).flip();
                if (getCurrentState() == HAConnectionState.HANDSHAKE) {
                    return writer.write(channel, authentication.inPlaceOf(copy));
                }
                return pass(() -> writer.write(channel, copy));
            }
        });
    }

    @Override
    protected void waitForRunning(long ms) {
        super.waitForRunning(retries.nextPauseMs(ms));
    }

    /** A group that lacks this slave to accept writes gets it as fast as possible. */
    private void limitRate() {
        long end = store.getMaxPhyOffset();
        long nowMs = TimeUnit.NANOSECONDS.toMillis(System.nanoTime());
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
                super.waitForRunning(Math.min(pauseMs, MAX_PAUSE_MS));
            }
        }
    }

    private long masterEnd() {
        return Math.max(handshake.logEnd(), heardMasterEnd.getAsLong());
    }

    /** The lag of a slave that replicates outside the SyncStateSet; otherwise 0. For any thread. */
    long uncopiedBytes() {
        return !isStopped()
                        && getCurrentState() == HAConnectionState.TRANSFER
                        && bulk.isPresent()
                        && !inSyncStateSet.getAsBoolean()
                ? Math.max(0, masterEnd() - store.getMaxPhyOffset())
                : 0;
    }

    Optional<String> backlogProblem() {
        return uncopiedBytes() >= BulkCopy.MIN_BYTES
                ? Optional.of("it is " + Work.COPY_LOG.activity())
                : Optional.empty();
    }

    /** Lets a frame go to the master, now or later; false ends the connection. */
    private boolean pass(Confirmation frame) throws IOException {
        new FlushPositionRepair(store).run();
        if (store.getReputFromOffset() < store.getMaxPhyOffset()) {
            DispatcherLoop.announceAppend(store);
        }
        return copied.map(this::mayConfirm).orElse(true)
                && (synced.isPresent() ? synced.get().offer(frame) : frame.send());
    }

    /**
     * Cuts off a torn message that has just come. Confirmed, it would be acknowledged; and were this slave elected, its next start would
     * cut off all that followed. A master that stays goes on without this slave, which then copies the log as it is.
     */
    private boolean mayConfirm(CopyCheck check) {
        if (!inSyncStateSet.getAsBoolean()) {
            // The master counts this slave before the slave learns of it, but admits it only beyond this offset.
            check.skipUntil(handshake.logEnd());
        }
        OptionalLong torn = check.firstTorn();
        if (torn.isPresent()) {
            LOG.warn(
                    "agent: the message at {} that came from {} is corrupt and was rejected; check the"
                            + " disks of both brokers",
                    torn.getAsLong(),
                    getMasterAddress());
            StoreTruncation.cut(store, torn.getAsLong());
            stayConnected();
        }
        return torn.isEmpty() && topics.awaitTopics();
    }

    private void stayConnected() {
        long beganNanos = System.nanoTime();
        while (!isStopped()
                && inSyncStateSet.getAsBoolean()
                && System.nanoTime() - beganNanos < STAYS_CONNECTED_NANOS) {
            waitForRunning(LOOK_MS);
        }
    }

    /** RocketMQ ends a silent connection only after its handshake. What is thrown ends this one. */
    private void giveUpIfOverdue() {
        long waitedMs = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - connectedNanos);
        if (waitedMs > store.getMessageStoreConfig().getHaHousekeepingInterval()) {
            throw new IllegalStateException(
                    getHaMasterAddress() + " has not responded to the handshake for " + waitedMs + " ms; reconnecting");
        }
    }

    /** Cuts the log where RocketMQ is about to, which then finds nothing to cut. What is thrown ends the connection. */
    private void onHandshake(HaHandshake master) {
        authentication.clearProblem();
        handshake = master;
        long end = store.getMaxPhyOffset();
        long keep =
                epochs.agreesUntil(end, master).filter(store::isOffsetAligned).orElse(end);
        preparation.saveAndTruncate(keep, OptionalLong.of(keep));
    }

    /**
     * Tells the master at once from where on to send. RocketMQ does so only with the next heartbeat, up to a second
     * later, and by then a slave whose connection was broken for a moment has left the SyncStateSet.
     */
    @Override
    public void changeCurrentState(HAConnectionState state) {
        super.changeCurrentState(state);
        if (state == HAConnectionState.HANDSHAKE) {
            authentication.onConnected();
            connectedNanos = System.nanoTime();
            copied = Optional.empty();
            synced = Optional.empty();
            bulk = Optional.empty();
        } else if (state == HAConnectionState.TRANSFER) {
            retries.onSuccess();
            if (store.isSyncDiskFlush()) {
                LogRanges log = new LogRanges(store);
                synced = Optional.of(new SyncedConfirmations(log.surelySyncedUntil(), log::end, log::sync));
            }
            // Not sooner: in its handshake 5.3 removes an epoch that begins where the log ends.
            epochs.beforeCopying(store.getMaxPhyOffset(), handshake.epochs());
            endAtHandshake = store.getMaxPhyOffset();
            copied = Optional.of(new CopyCheck(store, topics::onReceived));
            StoreInternals.forgetReceivedEpoch(this);
            StoreInternals.makeReportDue(this);
        }
    }

    private boolean replicates() {
        SocketAddress address = NetworkUtil.string2SocketAddress(getHaMasterAddress());
        try {
            return interruptibly(() -> {
                try (SocketChannel channel = RemotingHelper.connect(address, 500)) {
                    return channel != null;
                }
            });
        } catch (IOException e) {
            return false;
        }
    }

    @Override
    public void run() {
        while (!isStopped()) {
            try {
                super.run();
                return;
            } catch (InternalError noRoom) {
                LOG.warn("agent: the commit log could not be read or written; restarting replication", noRoom);
                closeMasterAndWait();
            }
        }
    }
}
