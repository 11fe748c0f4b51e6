package io.mqcontroller.agent.rocketmq.forwarding;

import io.mqcontroller.agent.companion.OpenCalls;
import io.mqcontroller.agent.companion.ProxyHeader;
import io.mqcontroller.agent.core.CommitRule;
import io.mqcontroller.agent.core.admission.ProducerTimeouts;
import io.mqcontroller.agent.core.admission.RequestKind;
import io.mqcontroller.agent.core.ledger.SlaveLedger;
import io.mqcontroller.agent.rocketmq.fencing.WriteAnswers;
import io.mqcontroller.agent.rocketmq.fencing.WritesInProgress;
import io.mqcontroller.agent.rocketmq.health.PullCounter;
import io.mqcontroller.agent.rocketmq.tables.FollowedMaster;
import io.mqcontroller.agent.spi.WritePermit;
import io.mqcontroller.agent.tables.PendingChange;
import io.mqcontroller.agent.tables.SharedLedger;
import io.mqcontroller.agent.tables.TableFeed;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOutboundHandlerAdapter;
import io.netty.channel.ChannelPromise;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.util.AttributeKey;
import io.netty.util.concurrent.ImmediateEventExecutor;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import org.apache.rocketmq.common.BrokerConfig;
import org.apache.rocketmq.common.constant.HAProxyConstants;
import org.apache.rocketmq.remoting.netty.NettyRequestProcessor;
import org.apache.rocketmq.remoting.netty.RequestTask;
import org.apache.rocketmq.remoting.protocol.RemotingCommand;
import org.apache.rocketmq.remoting.protocol.RequestCode;
import org.apache.rocketmq.remoting.protocol.ResponseCode;
import org.apache.rocketmq.store.config.MessageStoreConfig;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;

/** Surrounds a dispatcher with a client, a local processor, a master and a clock that the test controls. */
@NullMarked
abstract class RoutingFixture implements RoutedBroker, Forwarder, NettyRequestProcessor {
    static final String MASTER = "10.0.0.2:10911";
    static final long RELAY_MS = 35_000;
    static final int REFUSED = ResponseCode.SERVICE_NOT_AVAILABLE;

    final WritePermit permit = new WritePermit();
    final WritesInProgress writes = new WritesInProgress(permit);
    final AtomicLong nowMs = new AtomicLong();
    final AtomicInteger sweeps = new AtomicInteger();
    final BlockingQueue<RemotingCommand> responses = new LinkedBlockingQueue<>();
    final BlockingQueue<RemotingCommand> servedHere = new LinkedBlockingQueue<>();
    final BlockingQueue<Forwarded> forwarded = new LinkedBlockingQueue<>();
    final BlockingQueue<CompletableFuture<Void>> connecting = new LinkedBlockingQueue<>();
    final BlockingQueue<CompletableFuture<Boolean>> confirmations = new LinkedBlockingQueue<>();
    final BlockingQueue<Boolean> lookups = new LinkedBlockingQueue<>();
    final BlockingQueue<String> withdrawnFrom = new LinkedBlockingQueue<>();
    final BrokerConfig config = new BrokerConfig();
    final MessageStoreConfig storeConfig = new MessageStoreConfig();
    final OpenCalls openCalls = new OpenCalls(ByteBuffer.allocateDirect(OpenCalls.BYTES));
    final ClientForwarding forwarding = new ClientForwarding(
            this,
            new ClientConnections(nowMs::get),
            writes::mayBegin,
            this,
            () -> Optional.of(openCalls),
            RELAY_MS,
            nowMs::get);
    final Set<String> producers = ConcurrentHashMap.newKeySet();
    final PullCounter pulls = new PullCounter();
    final SharedLedger slaves = new SharedLedger(1, this::commitRule, nowMs::get, cause -> {});
    final Dispatcher dispatcher = new Dispatcher(
            forwarding,
            writes,
            (kind, ctx, request, stock) -> stock.processRequest(ctx, request),
            new ConfirmedChanges(slaves, new NoTables(), PendingChange.WITHIN_MS),
            pulls,
            nowMs::get);
    volatile ExecutorService pool = ImmediateEventExecutor.INSTANCE;
    volatile ChannelHandlerContext client = newClient();

    volatile Optional<FollowedMaster> followed = Optional.empty();
    volatile Optional<String> listedMaster = Optional.empty();
    volatile CompletableFuture<Void> nameServerResponds = CompletableFuture.completedFuture(null);
    volatile CommitRule rule = new CommitRule(1, Set.of(1L, 2L), 2, 2);
    volatile Optional<LogTip> tip = Optional.empty();
    volatile boolean respondsHere = true;
    volatile int codeHere = ResponseCode.SUCCESS;
    volatile Runnable whileServing = () -> {};
    volatile boolean stale;
    volatile boolean closedToConsumers;

    record Forwarded(
            RemotingCommand request,
            String broker,
            long timeoutMs,
            BooleanSupplier inTurn,
            CompletableFuture<RemotingCommand> response) {
        void respond(int code) {
            response.complete(RemotingCommand.createResponseCommand(code, null));
        }
    }

    private static final class NoTables implements ConfirmedChanges.Broker {
        @Override
        public List<TableFeed> feedsOf(Set<String> tables) {
            return List.of();
        }

        @Override
        public long storeDeletions() {
            return SlaveLedger.NO_MARK;
        }

        @Override
        public boolean isAllAck() {
            return true;
        }

        @Override
        public boolean isMaster() {
            return false;
        }

        @Override
        public boolean withholds() {
            return false;
        }

        @Override
        public long offsetOf(String group, String topic, int queue) {
            return -1;
        }
    }

    @BeforeEach
    final void startAdmission() {
        forwarding.admission().start(() -> {});
    }

    @AfterEach
    final void closeAdmission() {
        forwarding.admission().close();
    }

    final ChannelHandlerContext newClient() {
        return new EmbeddedChannel(new ChannelOutboundHandlerAdapter() {
                    @Override
                    public void write(ChannelHandlerContext ctx, Object response, ChannelPromise promise) {
                        promise.setSuccess();
                        responses.add((RemotingCommand) response);
                    }

                    @Override
                    public void flush(ChannelHandlerContext ctx) {}
                })
                .pipeline()
                .firstContext();
    }

    /** Does what RocketMQ does with a forwarder's PROXY header. */
    static void markAsForwarded(Channel channel) {
        channel.attr(AttributeKey.<String>valueOf(
                        HAProxyConstants.PROXY_PROTOCOL_TLV_PREFIX + Integer.toHexString(ProxyHeader.PEER_TLV)))
                .set("10.0.0.9:40000");
    }

    void follow(boolean responds) {
        followed = Optional.of(new FollowedMaster(MASTER, responds, true));
    }

    /** @param fields names and values in turn */
    static RemotingCommand request(int code, String... fields) {
        RemotingCommand request = RemotingCommand.createRequestCommand(code, null);
        for (int i = 0; i < fields.length; i += 2) {
            request.addExtField(fields[i], fields[i + 1]);
        }
        return request;
    }

    static RemotingCommand longPull() {
        return request(RequestCode.PULL_MESSAGE, "sysFlag", "2", "queueOffset", "17");
    }

    RemotingCommand arrive(RemotingCommand request) throws Exception {
        return arrive(client, request);
    }

    /** Does what RocketMQ's server does with a request. */
    RemotingCommand arrive(ChannelHandlerContext from, RemotingCommand request) throws Exception {
        RequestKind kind = Arrays.stream(RequestKind.values())
                .filter(row -> RequestCodes.of(row)
                        .contains(
                                request.getCode() == RepeatedSend.CODE ? RequestCode.SEND_MESSAGE : request.getCode()))
                .findFirst()
                .orElseThrow();
        Dispatcher.Entry entry = dispatcher.entry(kind, this, pool);
        Runnable task = () -> WriteAnswers.sendResultOf(from, request, () -> entry.processRequest(from, request));
        entry.arrivals().submit(new RequestTask(task, from.channel(), request));
        return request;
    }

    int codeFor(RemotingCommand request) throws Exception {
        arrive(request);
        return next(responses).getCode();
    }

    static <T> T next(BlockingQueue<T> queue) throws InterruptedException {
        return Objects.requireNonNull(queue.poll(60, TimeUnit.SECONDS), "nothing arrived");
    }

    @Override
    public @Nullable RemotingCommand processRequest(ChannelHandlerContext ctx, RemotingCommand request) {
        // Read first: a test may change it as soon as it has seen the request.
        boolean responds = respondsHere;
        servedHere.add(request);
        whileServing.run();
        return responds ? RemotingCommand.createResponseCommand(codeHere, null) : null;
    }

    @Override
    public boolean rejectRequest() {
        return closedToConsumers;
    }

    @Override
    public String ownAddress() {
        return "10.0.0.1:10911";
    }

    @Override
    public CommitRule commitRule() {
        return rule;
    }

    @Override
    public AdmissionSettings admissionSettings() {
        return new AdmissionSettings(config, storeConfig, false, ProducerTimeouts.NONE);
    }

    @Override
    public Optional<FollowedMaster> followedMaster() {
        return followed;
    }

    @Override
    public Optional<LogTip> logTip() {
        return tip;
    }

    @Override
    public CompletableFuture<Boolean> confirm(OptionalLong logEnd) {
        CompletableFuture<Boolean> confirmed = new CompletableFuture<>();
        confirmations.add(confirmed);
        return confirmed;
    }

    @Override
    public Optional<String> lookUpMaster() {
        lookups.add(true);
        nameServerResponds.join();
        return listedMaster;
    }

    @Override
    public boolean hasStaleOffsets() {
        return stale;
    }

    @Override
    public boolean hasStaleLog() {
        return stale;
    }

    @Override
    public boolean hasProducer(String clientId) {
        return producers.contains(clientId);
    }

    @Override
    public void wakePolls() {
        sweeps.incrementAndGet();
    }

    @Override
    public CompletableFuture<RemotingCommand> forward(
            ChannelHandlerContext client,
            RemotingCommand request,
            String broker,
            long timeoutMs,
            BooleanSupplier inTurn) {
        Forwarded sent = new Forwarded(request, broker, timeoutMs, inTurn, new CompletableFuture<>());
        forwarded.add(sent);
        return sent.response();
    }

    @Override
    public void withdrawPolls(ChannelHandlerContext client, String broker) {
        withdrawnFrom.add(broker);
    }

    @Override
    public CompletableFuture<Void> connect(ChannelHandlerContext client, String broker) {
        CompletableFuture<Void> open = new CompletableFuture<>();
        connecting.add(open);
        return open;
    }
}
