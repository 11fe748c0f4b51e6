package io.mqcontroller.agent.clients.admission;

import io.mqcontroller.agent.clients.ConfirmedChanges;
import io.mqcontroller.agent.clients.Dispatcher;
import io.mqcontroller.agent.clients.decide.RequestKind;
import io.mqcontroller.agent.clients.fencing.WriteAnswers;
import io.mqcontroller.agent.clients.fencing.WritesInProgress;
import io.mqcontroller.agent.clients.forwarding.ClientConnections;
import io.mqcontroller.agent.clients.forwarding.ClientForwarding;
import io.mqcontroller.agent.clients.forwarding.Forwarder;
import io.mqcontroller.agent.clients.forwarding.RoutedBroker;
import io.mqcontroller.agent.clients.requests.RequestCodes;
import io.mqcontroller.agent.clients.retries.LogTip;
import io.mqcontroller.agent.clients.retries.RepeatedSend;
import io.mqcontroller.agent.companion.OpenCalls;
import io.mqcontroller.agent.core.CommitRule;
import io.mqcontroller.agent.core.ProducerTimeouts;
import io.mqcontroller.agent.core.ledger.SlaveLedger;
import io.mqcontroller.agent.health.PullCounter;
import io.mqcontroller.agent.metadata.FollowedMaster;
import io.mqcontroller.agent.metadata.SharedLedger;
import io.mqcontroller.agent.metadata.tables.PendingChange;
import io.mqcontroller.agent.metadata.tables.TableFeed;
import io.mqcontroller.agent.peers.ProxyHeader;
import io.mqcontroller.agent.runtime.WritePermit;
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
@SuppressWarnings("this-escape") // The parts keep its methods, and call them only during a test.
public abstract class RoutingFixture implements RoutedBroker, Forwarder, NettyRequestProcessor {
    public static final String MASTER = "10.0.0.2:10911";
    public static final long RELAY_MS = 35_000;
    public static final int REFUSED = ResponseCode.SERVICE_NOT_AVAILABLE;

    public final WritePermit permit = new WritePermit();
    final WritesInProgress writes = new WritesInProgress(permit);
    public final AtomicLong nowMs = new AtomicLong();
    public final AtomicInteger sweeps = new AtomicInteger();
    public final BlockingQueue<RemotingCommand> responses = new LinkedBlockingQueue<>();
    public final BlockingQueue<RemotingCommand> servedHere = new LinkedBlockingQueue<>();
    public final BlockingQueue<Forwarded> forwarded = new LinkedBlockingQueue<>();
    public final BlockingQueue<CompletableFuture<Void>> connecting = new LinkedBlockingQueue<>();
    final BlockingQueue<CompletableFuture<Boolean>> confirmations = new LinkedBlockingQueue<>();
    public final BlockingQueue<Boolean> lookups = new LinkedBlockingQueue<>();
    public final BlockingQueue<String> withdrawnFrom = new LinkedBlockingQueue<>();
    public final BrokerConfig config = new BrokerConfig();
    public final MessageStoreConfig storeConfig = new MessageStoreConfig();
    public final OpenCalls openCalls = new OpenCalls(ByteBuffer.allocateDirect(OpenCalls.BYTES));
    public final ClientForwarding forwarding = new ClientForwarding(
            this,
            new ClientConnections(nowMs::get),
            writes::mayBegin,
            this,
            () -> Optional.of(openCalls),
            RELAY_MS,
            nowMs::get);
    public final Set<String> producers = ConcurrentHashMap.newKeySet();
    final PullCounter pulls = new PullCounter();
    public final SharedLedger slaves = new SharedLedger(1, this::commitRule, nowMs::get, cause -> {});
    public final Dispatcher dispatcher = new Dispatcher(
            forwarding,
            writes,
            (kind, ctx, request, stock) -> stock.processRequest(ctx, request),
            new ConfirmedChanges(slaves, new NoTables(), PendingChange.WITHIN_MS),
            pulls,
            nowMs::get);
    public volatile ExecutorService pool = ImmediateEventExecutor.INSTANCE;
    public volatile ChannelHandlerContext client = newClient();

    public volatile Optional<FollowedMaster> followed = Optional.empty();
    public volatile Optional<String> listedMaster = Optional.empty();
    public volatile CompletableFuture<Void> nameServerResponds = CompletableFuture.completedFuture(null);
    volatile CommitRule rule = new CommitRule(1, Set.of(1L, 2L), 2, 2);
    public volatile Optional<LogTip> tip = Optional.empty();
    public volatile boolean respondsHere = true;
    public volatile int codeHere = ResponseCode.SUCCESS;
    public volatile Runnable whileServing = () -> {};
    public volatile boolean stale;
    public volatile boolean closedToConsumers;

    public record Forwarded(
            RemotingCommand request,
            String broker,
            long timeoutMs,
            BooleanSupplier inTurn,
            CompletableFuture<RemotingCommand> response) {
        public void respond(int code) {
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

    public final ChannelHandlerContext newClient() {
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
    public static void markAsForwarded(Channel channel) {
        channel.attr(AttributeKey.<String>valueOf(
                        HAProxyConstants.PROXY_PROTOCOL_TLV_PREFIX + Integer.toHexString(ProxyHeader.PEER_TLV)))
                .set("10.0.0.9:40000");
    }

    public void follow(boolean responds) {
        followed = Optional.of(new FollowedMaster(MASTER, responds, true));
    }

    /** @param fields names and values in turn */
    public static RemotingCommand request(int code, String... fields) {
        RemotingCommand request = RemotingCommand.createRequestCommand(code, null);
        for (int i = 0; i < fields.length; i += 2) {
            request.addExtField(fields[i], fields[i + 1]);
        }
        return request;
    }

    public static RemotingCommand longPull() {
        return request(RequestCode.PULL_MESSAGE, "sysFlag", "2", "queueOffset", "17");
    }

    public RemotingCommand arrive(RemotingCommand request) throws Exception {
        return arrive(client, request);
    }

    /** Does what RocketMQ's server does with a request. */
    public RemotingCommand arrive(ChannelHandlerContext from, RemotingCommand request) throws Exception {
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

    public int codeFor(RemotingCommand request) throws Exception {
        arrive(request);
        return next(responses).getCode();
    }

    public static <T> T next(BlockingQueue<T> queue) throws InterruptedException {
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
