package io.mqcontroller.agent.metadata.tables;

import io.mqcontroller.agent.metadata.SharedLedger;
import io.mqcontroller.agent.peers.PeerQuestionProcessor;
import io.netty.channel.ChannelHandlerContext;
import java.io.IOException;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.apache.rocketmq.remoting.netty.NettyRequestProcessor;
import org.apache.rocketmq.remoting.protocol.RemotingCommand;
import org.apache.rocketmq.remoting.protocol.ResponseCode;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Passes a slave's request to the table that it names. */
@NullMarked
record TableServer(List<ReplicatedTable> tables, SharedLedger slaves, BooleanSupplier leads)
        implements NettyRequestProcessor {
    @Override
    public @Nullable RemotingCommand processRequest(ChannelHandlerContext ctx, RemotingCommand command) {
        EntryProtocol.Request request;
        try {
            request = EntryProtocol.Request.parse(command.getBody() == null ? new byte[0] : command.getBody());
        } catch (IOException e) {
            return RemotingCommand.createResponseCommand(
                    ResponseCode.SYSTEM_ERROR, "not a request for table entries: " + e);
        }
        slaves.tell(ledger -> ledger.onTablesFollowed(request.slaveId(), request.followed()));
        if (!leads.getAsBoolean()) {
            return RemotingCommand.createResponseCommand(ResponseCode.SYSTEM_ERROR, "this broker is not master");
        }
        for (ReplicatedTable table : tables) {
            if (table.name().equals(request.table())) {
                table.asMaster(feed -> feed.serve(request))
                        .thenApply(EntryProtocol.Page::toBytes)
                        .whenComplete((page, failure) ->
                                ctx.writeAndFlush(PeerQuestionProcessor.response(command, page, failure)));
                return null;
            }
        }
        return RemotingCommand.createResponseCommand(
                ResponseCode.QUERY_NOT_FOUND, "this broker has no table " + request.table());
    }

    @Override
    public boolean rejectRequest() {
        return false;
    }
}
