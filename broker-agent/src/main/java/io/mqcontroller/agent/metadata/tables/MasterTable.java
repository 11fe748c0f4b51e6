package io.mqcontroller.agent.metadata.tables;

import io.mqcontroller.agent.metadata.MasterRequests;
import io.mqcontroller.agent.peers.Peers;
import io.mqcontroller.agent.runtime.AgentRequest;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import org.apache.rocketmq.remoting.protocol.RemotingCommand;
import org.apache.rocketmq.remoting.protocol.ResponseCode;
import org.jspecify.annotations.NullMarked;

/** Requests one table from a master, for a {@link TableFollower}. */
@NullMarked
record MasterTable(MasterRequests master, Table<?> table) implements TableFollower.Master {
    @Override
    public CompletableFuture<TableFollower.Response> entries(EntryProtocol.Request request) {
        // In no lane, because sends may be waiting for this slave. The follower decodes the page.
        return master.call(AgentRequest.TABLE_ENTRIES, request.toBytes()).thenApply(this::classify);
    }

    private TableFollower.Response classify(RemotingCommand response) {
        if (Peers.lacksSupport(response)) {
            return new TableFollower.Response(TableFollower.Service.WHOLE_TABLES, new byte[0]);
        } else if (response.getCode() == ResponseCode.QUERY_NOT_FOUND) {
            return new TableFollower.Response(TableFollower.Service.UNKNOWN_TABLE, new byte[0]);
        }
        try {
            return new TableFollower.Response(TableFollower.Service.ENTRIES, master.bodyOf(response));
        } catch (Peers.RejectedException e) {
            throw new CompletionException(e);
        }
    }

    /** A table that RocketMQ does not serve is emptied, because the entries of an earlier master would go stale. */
    @Override
    public CompletableFuture<Optional<Map<String, String>>> wholeTable() {
        return table instanceof StockTable<?> stock
                ? stock.fetchEncoded(master)
                : CompletableFuture.completedFuture(Optional.of(Map.of()));
    }
}
