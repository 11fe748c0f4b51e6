package io.mqcontroller.agent.clients;

import io.mqcontroller.agent.clients.decide.RequestKind;
import io.mqcontroller.agent.clients.requests.RequestCodes;
import io.mqcontroller.agent.clients.retries.RepeatedChanges;
import io.mqcontroller.agent.compat.CompatibilityTable;
import io.mqcontroller.agent.compat.RequestFields;
import io.mqcontroller.agent.core.ledger.Outcome;
import io.mqcontroller.agent.core.ledger.SlaveLedger;
import io.mqcontroller.agent.metadata.SharedLedger;
import io.mqcontroller.agent.metadata.tables.PendingChange;
import io.mqcontroller.agent.metadata.tables.TableFeed;
import java.io.IOException;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import org.apache.rocketmq.common.MixAll;
import org.apache.rocketmq.remoting.protocol.RemotingCommand;
import org.apache.rocketmq.remoting.protocol.RequestCode;
import org.apache.rocketmq.remoting.protocol.ResponseCode;
import org.jspecify.annotations.NullMarked;

/**
 * Holds a master's response to an administrative change until the change would survive a failover, and otherwise turns it into an error.
 * RocketMQ runs these requests on its pools, not on an event loop. It also reports the requests of consumers that the election of a
 * former member would undo. It acts on responses, so that a rejected request changes nothing.
 */
@NullMarked
public final class ConfirmedChanges {
    private static final Set<String> TOPICS = Set.of("topics", "topicQueueMapping");
    private static final Set<String> GROUPS = Set.of("subscriptionGroup", "forbidden");
    private static final Set<String> ACCESS = Set.of("users", "acls");

    private static final Set<Integer> QUEUE_DELETIONS = Set.of(
            RequestCode.DELETE_TOPIC_IN_BROKER,
            CompatibilityTable.DELETE_TOPIC_LIST,
            RequestCode.CLEAN_EXPIRED_CONSUMEQUEUE,
            RequestCode.CLEAN_UNUSED_TOPIC);

    private final Set<Integer> changes = Set.copyOf(RequestCodes.where(RequestKind::changesMetadata));
    private final SharedLedger slaves;
    private final Broker broker;
    private final long withinMs;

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
    public ConfirmedChanges(SharedLedger slaves, Broker broker, long withinMs) {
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

    /**
     * To be called before the permit is checked, so that a master that is demoted after that check confirms nothing.
     *
     * @return takes RocketMQ's response if the request is served here; it blocks while a change is unconfirmed
     */
    public Consumer<RemotingCommand> begin(RemotingCommand request) {
        int code = request.getCode();
        if (code == RequestCode.QUERY_CONSUMER_OFFSET) {
            return response -> onQueried(request, response);
        } else if (code == RequestCode.UPDATE_CONSUMER_OFFSET
                && broker.withholds()
                && lowersOffset(request)
                && broker.isMaster()) {
            return this::onMovedBack;
        } else if (changes.contains(code) || QUEUE_DELETIONS.contains(code)) {
            PendingChange change = PendingChange.begin(slaves, () -> broker.feedsOf(tablesChangedBy(code)), withinMs);
            return response -> onChanged(change, request, response);
        }
        return _ -> {};
    }

    /** The loss of any other commit only repeats messages. */
    private boolean lowersOffset(RemotingCommand commit) {
        try {
            return Long.parseLong(RequestFields.get(commit, "commitOffset"))
                    < broker.offsetOf(
                            RequestFields.get(commit, "consumerGroup"),
                            RequestFields.get(commit, "topic"),
                            Integer.parseInt(RequestFields.get(commit, "queueId")));
        } catch (NumberFormatException rejectedByRocketMq) {
            return false;
        }
    }

    private void onMovedBack(RemotingCommand response) {
        if (response.getCode() == ResponseCode.SUCCESS) {
            slaves.tell(ledger -> ledger.endWithholding("a consumer has committed a lower offset"));
        }
    }

    private void onQueried(RemotingCommand query, RemotingCommand response) {
        if (response.getCode() == ResponseCode.QUERY_NOT_FOUND
                && !RequestFields.get(query, "topic").startsWith(MixAll.getRetryTopic(""))
                && broker.isMaster()) {
            // Except in a retry topic, the consumer starts at the end. It would later start at another end.
            slaves.tell(ledger -> ledger.endWithholding("a consumer starts without a stored offset"));
        }
    }

    private void onChanged(PendingChange change, RemotingCommand request, RemotingCommand response) {
        if (response.getCode() == ResponseCode.SUCCESS) {
            whyUnconfirmed(change, request.getCode()).ifPresent(cause -> {
                response.setCode(ResponseCode.SYSTEM_ERROR);
                response.setRemark("the change is effective on this broker, but a failover may undo it: " + cause
                        + ", and repeat the change on the master");
            });
        } else if (!change.isOnMaster() && RepeatedChanges.isAlreadyMade(request, response)) {
            // A slave of an unmodified master serves what mqadmin -c sends, and may have the change from that master.
            response.setCode(ResponseCode.SUCCESS);
            response.setRemark(null);
        }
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
