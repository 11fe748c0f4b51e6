package io.mqcontroller.agent.metadata.offsets;

import io.mqcontroller.agent.jobs.Job;
import io.mqcontroller.agent.metadata.SharedLedger;
import io.netty.channel.ChannelHandlerContext;
import java.io.IOException;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.BooleanSupplier;
import org.apache.rocketmq.broker.BrokerController;
import org.apache.rocketmq.logging.org.slf4j.Logger;
import org.apache.rocketmq.logging.org.slf4j.LoggerFactory;
import org.apache.rocketmq.remoting.netty.NettyRequestProcessor;
import org.apache.rocketmq.remoting.protocol.RemotingCommand;
import org.apache.rocketmq.remoting.protocol.ResponseCode;
import org.apache.rocketmq.store.ha.autoswitch.AutoSwitchHAService;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Passes the requests of slaves for changed consumer offsets to an {@link OffsetFeed}, which it steps in a job. */
@NullMarked
public final class ChangesServer implements NettyRequestProcessor {
    private static final Logger LOG = LoggerFactory.getLogger("RocketmqBroker");

    private final BrokerController broker;
    private final BooleanSupplier leads;
    private final Job job;
    private final OffsetFeed feed;
    private volatile int promotedEpoch;

    /** @param job has not been started */
    public ChangesServer(
            BrokerController broker, OffsetTable table, SharedLedger slaves, BooleanSupplier leads, Job job) {
        this.broker = broker;
        this.leads = leads;
        this.job = job;
        feed = new OffsetFeed(table::read, () -> ThreadLocalRandom.current().nextLong(), slaves, job::wake);
        job.start(feed::step);
    }

    @Override
    public @Nullable RemotingCommand processRequest(ChannelHandlerContext ctx, RemotingCommand request) {
        ChangesRequest asked = ChangesRequest.parse(request.getBody() == null ? new byte[0] : request.getBody());
        String mistake = mistake(asked);
        if (!mistake.isEmpty()) {
            return RemotingCommand.createResponseCommand(ResponseCode.SYSTEM_ERROR, mistake);
        }
        feed.serve(asked, this::responseWith)
                .exceptionally(failure -> responseTo(failure, asked.brokerId()))
                .thenAccept(response -> {
                    response.setOpaque(request.getOpaque());
                    response.markResponseType();
                    ctx.writeAndFlush(response);
                });
        return null;
    }

    @Override
    public boolean rejectRequest() {
        return false;
    }

    /** Not for a re-election, which keeps the slaves' connections. */
    public void onPromotion() {
        promotedEpoch = ((AutoSwitchHAService) broker.getMessageStore().getHaService()).getLastEpoch();
    }

    /** Responds to the waiting requests, so that the slaves learn of the hand-over immediately. */
    public void onHandOver() {
        job.wake();
    }

    private String mistake(ChangesRequest asked) {
        String cluster = broker.getBrokerConfig().getBrokerClusterName();
        String name = broker.getBrokerConfig().getBrokerName();
        if (!cluster.equals(asked.cluster()) || !name.equals(asked.brokerName())) {
            return "this is group " + name + " of " + cluster + ", not " + asked.brokerName() + " of "
                    + asked.cluster();
        }
        return leads.getAsBoolean() ? "" : "this broker is not master";
    }

    private RemotingCommand responseWith(OffsetFeed.Changes changes) {
        RemotingCommand response = RemotingCommand.createResponseCommand(ResponseCode.SUCCESS, null);
        response.setBody(new ChangesReply(changes.page(), changes.handOver()).toBytes());
        MasterProgress.of(broker, promotedEpoch).addTo(response);
        return response;
    }

    private static RemotingCommand responseTo(Throwable failure, long slave) {
        if (failure instanceof IOException demoted) {
            return RemotingCommand.createResponseCommand(ResponseCode.SYSTEM_ERROR, demoted.getMessage());
        }
        LOG.warn("agent: cannot compare the broker metadata for replica " + slave, failure);
        return RemotingCommand.createResponseCommand(ResponseCode.SYSTEM_ERROR, failure.toString());
    }
}
