package io.mqcontroller.agent.rocketmq.tables;

import io.mqcontroller.agent.rocketmq.compat.CompatibilityTable;
import io.mqcontroller.agent.tables.TableFeed;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;
import org.apache.rocketmq.remoting.RPCHook;
import org.apache.rocketmq.remoting.protocol.RemotingCommand;
import org.apache.rocketmq.remoting.protocol.RequestCode;
import org.apache.rocketmq.remoting.protocol.ResponseCode;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Holds a master's response to a change of broker metadata until the change would survive the master. RocketMQ runs these requests on its
 * pools, not on an event loop.
 */
@NullMarked
public final class ConfirmationHook implements RPCHook {
    private static final Set<String> TOPICS = Set.of("topics", "topicQueueMapping");
    private static final Set<String> GROUPS = Set.of("subscriptionGroup", "forbidden");
    private static final Set<String> ACCESS = Set.of("users", "acls");

    private final List<ReplicatedTable> tables;
    private final BooleanSupplier allAck;
    private final long withinMs;
    /** The feeds as they were before the request, so a master that is demoted meanwhile does not confirm. */
    @SuppressWarnings("ThreadLocalUsage") // Each broker has its own.
    private final ThreadLocal<List<TableFeed>> feeds = ThreadLocal.withInitial(List::of);

    ConfirmationHook(List<ReplicatedTable> tables, BooleanSupplier allAck, long withinMs) {
        this.withinMs = withinMs;
        this.tables = tables;
        this.allAck = allAck;
    }

    static Set<String> tablesChangedBy(int code) {
        return switch (code) {
            case RequestCode.UPDATE_AND_CREATE_TOPIC,
                    RequestCode.UPDATE_AND_CREATE_TOPIC_LIST,
                    RequestCode.UPDATE_AND_CREATE_STATIC_TOPIC,
                    RequestCode.DELETE_TOPIC_IN_BROKER,
                    CompatibilityTable.DELETE_TOPIC_LIST -> TOPICS;
            case RequestCode.UPDATE_AND_CREATE_SUBSCRIPTIONGROUP,
                    CompatibilityTable.UPDATE_GROUP_LIST,
                    RequestCode.DELETE_SUBSCRIPTIONGROUP,
                    CompatibilityTable.DELETE_GROUP_LIST,
                    RequestCode.UPDATE_AND_GET_GROUP_FORBIDDEN -> GROUPS;
            case RequestCode.AUTH_CREATE_USER,
                    RequestCode.AUTH_UPDATE_USER,
                    RequestCode.AUTH_DELETE_USER,
                    RequestCode.AUTH_CREATE_ACL,
                    RequestCode.AUTH_UPDATE_ACL,
                    RequestCode.AUTH_DELETE_ACL -> ACCESS;
            case RequestCode.SET_MESSAGE_REQUEST_MODE -> Set.of("messageRequestMode");
            default -> Set.of();
        };
    }

    @Override
    public void doBeforeRequest(String client, RemotingCommand request) {
        Set<String> names = tablesChangedBy(request.getCode());
        if (!names.isEmpty()) {
            feeds.set(tables.stream()
                    .filter(table -> names.contains(table.name()))
                    .flatMap(table -> table.feed().stream())
                    .toList());
        }
    }

    @Override
    public void doAfterResponse(String client, RemotingCommand request, @Nullable RemotingCommand response) {
        if (response == null || tablesChangedBy(request.getCode()).isEmpty()) {
            return;
        }
        List<TableFeed> changed = feeds.get();
        feeds.remove();
        if (response.getCode() == ResponseCode.SUCCESS) {
            await(changed, response);
        } else if (changed.isEmpty() && isAlreadyMade(request, response)) {
            // A slave of an older master serves what mqadmin -c sends, and may have the change from that master.
            response.setCode(ResponseCode.SUCCESS);
            response.setRemark(null);
        }
    }

    /** Whether RocketMQ has rejected a change only because its result holds already. */
    public static boolean isAlreadyMade(RemotingCommand request, RemotingCommand response) {
        String remark = String.valueOf(response.getRemark());
        return (request.getCode() == RequestCode.AUTH_CREATE_USER && remark.contains("user is existed"))
                || (request.getCode() == RequestCode.AUTH_DELETE_ACL && remark.contains("acl is not exist"));
    }

    private void await(List<TableFeed> changed, RemotingCommand response) {
        try {
            CompletableFuture.allOf(changed.stream()
                            .map(feed -> allAck.getAsBoolean() ? feed.replicated(withinMs) : feed.stored(withinMs))
                            .toArray(CompletableFuture<?>[]::new))
                    .join();
        } catch (CompletionException e) {
            String cause = e.getCause() instanceof TimeoutException
                    ? "an in-sync replica did not store it within " + withinMs + " ms"
                    : String.valueOf(e.getMessage());
            response.setCode(ResponseCode.SYSTEM_ERROR);
            response.setRemark("the change is effective on this broker, but a failover may undo it: " + cause
                    + "; check the group with mqctl group describe, and repeat the change on its master");
        }
    }
}
