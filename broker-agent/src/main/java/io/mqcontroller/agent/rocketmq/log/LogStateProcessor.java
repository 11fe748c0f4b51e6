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
 * Tells other replicas' agents whether this broker is master, where its log begins, and the size and ages of its files.
 * RocketMQ's own answer has the first two
 * among much else, for which it counts all delayed messages: that takes a tenth of a second, and over a second soon
 * after a start, and no slave copies before it has it.
 */
public final class LogStateProcessor implements NettyRequestProcessor {
    /** RocketMQ's names for them. */
    static final String LEADS = "brokerActive";

    static final String BEGIN = "commitLogMinOffset";
    static final String FILE_SIZE = "mappedFileSizeCommitLog";

    /** A field of the request. The response then has the ages of files from this offset on, each under {@link #AGE} and its offset. */
    static final String AGES_FROM = "agesFrom";

    static final String AGE = "ageMs.";

    private final BooleanSupplier leads;
    private final LogRanges log;

    public LogStateProcessor(BooleanSupplier leads, LogRanges log) {
        this.leads = leads;
        this.log = log;
    }

    @Override
    public RemotingCommand processRequest(ChannelHandlerContext ctx, RemotingCommand request) {
        KVTable state = new KVTable();
        state.setTable(new HashMap<>(Map.of(
                LEADS,
                Boolean.toString(leads.getAsBoolean()),
                BEGIN,
                Long.toString(log.begin()),
                FILE_SIZE,
                Long.toString(log.fileSize()))));
        String from =
                request.getExtFields() == null ? "" : request.getExtFields().getOrDefault(AGES_FROM, "");
        if (from.matches("\\d{1,18}")) {
            log.fileAgesMs(Long.parseLong(from))
                    .forEach((offset, ms) -> state.getTable().put(AGE + offset, Long.toString(ms)));
        }
        RemotingCommand answer = RemotingCommand.createResponseCommand(ResponseCode.SUCCESS, null);
        answer.setBody(state.encode());
        return answer;
    }

    @Override
    public boolean rejectRequest() {
        return false;
    }
}
