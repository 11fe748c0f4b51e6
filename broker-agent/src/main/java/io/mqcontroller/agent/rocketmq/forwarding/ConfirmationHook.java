package io.mqcontroller.agent.rocketmq.forwarding;

import io.mqcontroller.agent.core.ledger.Outcome;
import io.mqcontroller.agent.core.ledger.SlaveLedger;
import io.mqcontroller.agent.rocketmq.compat.CompatibilityTable;
import io.mqcontroller.agent.tables.PendingChange;
import io.mqcontroller.agent.tables.SharedLedger;
import io.mqcontroller.agent.tables.TableFeed;
import java.io.IOException;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.apache.rocketmq.common.MixAll;
import org.apache.rocketmq.remoting.RPCHook;
import org.apache.rocketmq.remoting.protocol.RemotingCommand;
import org.apache.rocketmq.remoting.protocol.RequestCode;
import org.apache.rocketmq.remoting.protocol.ResponseCode;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Holds a master's response to an administrative change until the change would survive a failover, and otherwise turns it into an error.
 * RocketMQ runs these requests on its pools, not on an event loop. The hook also reports the requests of consumers that the election of a
 * former member would undo. It acts on responses, so that a rejected request changes nothing.
 */
@NullMarked
public final class ConfirmationHook implements RPCHook {
    private static final Set<String> TOPICS = Set.of("topics", "topicQueueMapping");
    private static final Set<String> GROUPS = Set.of("subscriptionGroup", "forbidden");
    private static final Set<String> ACCESS = Set.of("users", "acls");

    private static final Set<Integer> QUEUE_DELETIONS = Set.of(
            RequestCode.DELETE_TOPIC_IN_BROKER,
            CompatibilityTable.DELETE_TOPIC_LIST,
            RequestCode.CLEAN_EXPIRED_CONSUMEQUEUE,
            RequestCode.CLEAN_UNUSED_TOPIC);

    private final Set<Integer> changes = Set.copyOf(RequestKind.codesOf(RequestKind::changesMetadata));
    private final SharedLedger slaves;
    private final Broker broker;
    private final long withinMs;

    @SuppressWarnings("ThreadLocalUsage") // Each broker has its own.
    private final ThreadLocal<@Nullable PendingChange> begun = new ThreadLocal<>();

    /** Whether this thread's commit lowers an offset while former members are electable. */
    @SuppressWarnings("ThreadLocalUsage") // Each broker has its own.
    private final ThreadLocal<Boolean> movesBack = ThreadLocal.withInitial(() -> false);

    /** Provides the state that requests change. */
    public interface Broker {
        /** None unless this broker is master. */
        List<TableFeed> feedsOf(Set<String> tables);

        /** See {@code ReplicatedQueues.storeDeletions}. */
        long storeDeletions() throws IOException;

        boolean isAllAck();

        boolean isMaster();

        /** Whether a replica outside the SyncStateSet may be electable. Takes no lock, because each commit of an offset asks. */
        boolean withholds();

        long offsetOf(String group, String topic, int queue);
    }

    /** @param withinMs counts from the moment at which RocketMQ has made a change */
    public ConfirmationHook(SharedLedger slaves, Broker broker, long withinMs) {
        this.slaves = slaves;
        this.broker = broker;
        this.withinMs = withinMs;
    }

    private static Set<String> tablesChangedBy(int code) {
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

    private boolean isAdministrative(int code) {
        return changes.contains(code) || QUEUE_DELETIONS.contains(code);
    }

    @Override
    public void doBeforeRequest(String client, RemotingCommand request) {
        int code = request.getCode();
        if (code == RequestCode.UPDATE_CONSUMER_OFFSET) {
            movesBack.set(broker.withholds() && lowersOffset(request) && broker.isMaster());
        } else if (isAdministrative(code)) {
            begun.set(PendingChange.begin(slaves, () -> broker.feedsOf(tablesChangedBy(code)), withinMs));
        }
    }

    /** The loss of any other commit only repeats messages. */
    private boolean lowersOffset(RemotingCommand commit) {
        try {
            return Long.parseLong(RequestKind.field(commit, "commitOffset"))
                    < broker.offsetOf(
                            RequestKind.field(commit, "consumerGroup"),
                            RequestKind.field(commit, "topic"),
                            Integer.parseInt(RequestKind.field(commit, "queueId")));
        } catch (NumberFormatException rejectedByRocketMq) {
            return false;
        }
    }

    @Override
    public void doAfterResponse(String client, RemotingCommand request, @Nullable RemotingCommand response) {
        if (response == null) {
            return;
        }
        int code = request.getCode();
        if (code == RequestCode.QUERY_CONSUMER_OFFSET
                && response.getCode() == ResponseCode.QUERY_NOT_FOUND
                && !RequestKind.field(request, "topic").startsWith(MixAll.getRetryTopic(""))
                && broker.isMaster()) {
            // Except in a retry topic, the consumer starts at the end. It would later start at another end.
            slaves.tell(ledger -> ledger.endWithholding("a consumer starts without a stored offset"));
        } else if (code == RequestCode.UPDATE_CONSUMER_OFFSET) {
            if (response.getCode() == ResponseCode.SUCCESS && movesBack.get()) {
                slaves.tell(ledger -> ledger.endWithholding("a consumer has committed a lower offset"));
            }
        } else if (isAdministrative(code)) {
            PendingChange change = begun.get();
            begun.remove();
            if (change != null) {
                onChanged(change, request, response);
            }
        }
    }

    private void onChanged(PendingChange change, RemotingCommand request, RemotingCommand response) {
        if (response.getCode() == ResponseCode.SUCCESS) {
            whyUnconfirmed(change, request.getCode()).ifPresent(cause -> {
                response.setCode(ResponseCode.SYSTEM_ERROR);
                response.setRemark("the change is effective on this broker, but a failover may undo it: " + cause
                        + ", and repeat the change on the master");
            });
        } else if (!change.isOnMaster() && isAlreadyMade(request, response)) {
            // A slave of an older master serves what mqadmin -c sends, and may have the change from that master.
            response.setCode(ResponseCode.SUCCESS);
            response.setRemark(null);
        }
    }

    /** Whether RocketMQ has rejected a change only because its result holds already. */
    static boolean isAlreadyMade(RemotingCommand request, RemotingCommand response) {
        String remark = String.valueOf(response.getRemark());
        return (request.getCode() == RequestCode.AUTH_CREATE_USER && remark.contains("user is existed"))
                || (request.getCode() == RequestCode.AUTH_DELETE_ACL && remark.contains("acl is not exist"));
    }

    /** Blocks until the change is confirmed, or until its deadline. */
    private Optional<String> whyUnconfirmed(PendingChange change, int code) {
        try {
            long queueMark = QUEUE_DELETIONS.contains(code) ? broker.storeDeletions() : SlaveLedger.NO_MARK;
            if (!change.isOnMaster()) {
                return Optional.empty();
            }
            if (code == RequestCode.INVOKE_BROKER_TO_RESET_OFFSET || code == RequestCode.CLONE_GROUP_OFFSET) {
                slaves.tell(SlaveLedger::onOffsetReset);
            }
            return describe(await(change, broker.isAllAck(), queueMark, changes.contains(code)));
        } catch (TimeoutException e) {
            return Optional.of("this broker did not store it within " + withinMs + " ms; check its disk");
        } catch (IOException | ExecutionException e) {
            Throwable cause = e instanceof ExecutionException ? Objects.requireNonNullElse(e.getCause(), e) : e;
            return Optional.of(cause.getMessage() + "; check the group with mqctl group describe");
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return Optional.of("this broker is stopping; wait for the next master");
        }
    }

    private Outcome await(PendingChange change, boolean allAck, long queueMark, boolean bindsFormerMembers)
            throws ExecutionException, InterruptedException, TimeoutException {
        CompletableFuture<Outcome> outcome = change.confirm(allAck, queueMark, bindsFormerMembers);
        try {
            return outcome.get(change.withinMs() + 1, TimeUnit.MILLISECONDS);
        } catch (TimeoutException e) {
            // The ledger now sees its deadline, and names the cause. It has no wait to end if this broker's disk hangs.
            slaves.settle();
            return outcome.get(0, TimeUnit.MILLISECONDS);
        }
    }

    private Optional<String> describe(Outcome outcome) {
        return switch (outcome) {
            case CONFIRMED -> Optional.empty();
            case MEMBER_LAGS ->
                Optional.of("an in-sync replica did not store it within " + withinMs
                        + " ms; check the group with mqctl group describe");
            case FORMER_MEMBER_ELECTABLE ->
                Optional.of("the controllers can still elect a replica that lacks it; check them with mqctl health");
            case NOT_MASTER ->
                Optional.of("this broker's epoch as master has ended; check the group with mqctl group describe");
        };
    }
}
