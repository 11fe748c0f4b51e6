package io.mqcontroller.agent.rocketmq.log;

import io.netty.channel.ChannelHandlerContext;
import java.util.HashMap;
import java.util.Map;
import java.util.function.BooleanSupplier;
import org.apache.rocketmq.remoting.netty.NettyRequestProcessor;
import org.apache.rocketmq.remoting.protocol.RemotingCommand;
import org.apache.rocketmq.remoting.protocol.ResponseCode;
import org.apache.rocketmq.remoting.protocol.body.KVTable;

/**
 * Tells other replicas' agents whether this broker is master, and where its log begins. RocketMQ's own answer has both
 * among much else, for which it counts all delayed messages: that takes a tenth of a second, and over a second soon
 * after a start, and no slave copies before it has it.
 */
public final class LogStateProcessor implements NettyRequestProcessor {
    /** RocketMQ's names for them. */
    static final String LEADS = "brokerActive";

    static final String BEGIN = "commitLogMinOffset";

    private final BooleanSupplier leads;
    private final LogRanges log;

    public LogStateProcessor(BooleanSupplier leads, LogRanges log) {
        this.leads = leads;
        this.log = log;
    }

    @Override
    public RemotingCommand processRequest(ChannelHandlerContext ctx, RemotingCommand request) {
        KVTable state = new KVTable();
        state.setTable(new HashMap<>(
                Map.of(LEADS, Boolean.toString(leads.getAsBoolean()), BEGIN, Long.toString(log.begin()))));
        RemotingCommand answer = RemotingCommand.createResponseCommand(ResponseCode.SUCCESS, null);
        answer.setBody(state.encode());
        return answer;
    }

    @Override
    public boolean rejectRequest() {
        return false;
    }
}
