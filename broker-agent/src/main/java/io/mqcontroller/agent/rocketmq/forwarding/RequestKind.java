package io.mqcontroller.agent.rocketmq.forwarding;

import static io.mqcontroller.agent.rocketmq.forwarding.Route.COPY;
import static io.mqcontroller.agent.rocketmq.forwarding.Route.FORWARD;
import static io.mqcontroller.agent.rocketmq.forwarding.Route.HOLD;
import static io.mqcontroller.agent.rocketmq.forwarding.Route.REJECT;
import static io.mqcontroller.agent.rocketmq.forwarding.Route.SERVE;

import io.mqcontroller.agent.rocketmq.compat.ClientInternals;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import org.apache.rocketmq.common.MixAll;
import org.apache.rocketmq.remoting.protocol.RemotingCommand;
import org.jspecify.annotations.NullMarked;

/**
 * Holds the routing table: a row for each kind of request, and a column for each {@link RoutingState}. Requests go by their names in
 * RocketMQ's {@code RequestCode}, because not every release has all of them.
 */
@NullMarked
public enum RequestKind {
    SEND(
            List.of(SERVE, HOLD, REJECT, FORWARD, REJECT, REJECT, FORWARD),
            "SEND_MESSAGE SEND_MESSAGE_V2 SEND_BATCH_MESSAGE CONSUMER_SEND_MSG_BACK"),
    /** The end of a transaction is never rejected; see {@code ClientRequest.Type}. */
    OTHER_WRITE(
            List.of(SERVE, HOLD, REJECT, FORWARD, REJECT, REJECT, FORWARD),
            "END_TRANSACTION SEND_REPLY_MESSAGE SEND_REPLY_MESSAGE_V2 RECALL_MESSAGE"),
    PULL(List.of(SERVE, SERVE, SERVE, SERVE, SERVE, SERVE, FORWARD), "PULL_MESSAGE LITE_PULL_MESSAGE"),
    /** Only a master stores what was popped, so that other brokers deliver messages again and again. */
    POP(List.of(SERVE, HOLD, SERVE, FORWARD, FORWARD, SERVE, FORWARD), "POP_MESSAGE"),
    /** Also the pops of FIFO groups. */
    ORDERED_POP(List.of(SERVE, HOLD, FORWARD, FORWARD, FORWARD, FORWARD, FORWARD), "POP_LITE_MESSAGE"),
    POP_NOTICE(List.of(SERVE, SERVE, SERVE, FORWARD, FORWARD, SERVE, FORWARD), "NOTIFICATION"),
    ACK(
            List.of(SERVE, HOLD, FORWARD, FORWARD, FORWARD, FORWARD, FORWARD),
            "ACK_MESSAGE BATCH_ACK_MESSAGE CHANGE_MESSAGE_INVISIBLETIME"),
    /** Takes or releases queues, or Lite topics. */
    CLAIM(
            List.of(SERVE, SERVE, FORWARD, FORWARD, FORWARD, FORWARD, FORWARD),
            "LOCK_BATCH_MQ UNLOCK_BATCH_MQ LITE_SUBSCRIPTION_CTL"),
    OFFSET_COMMIT(List.of(SERVE, SERVE, SERVE, FORWARD, FORWARD, FORWARD, FORWARD), "UPDATE_CONSUMER_OFFSET"),
    OFFSET_QUERY(List.of(SERVE, SERVE, SERVE, FORWARD, FORWARD, SERVE, FORWARD), "QUERY_CONSUMER_OFFSET"),
    /** A consumer without an offset chooses by these where to begin. */
    STARTING_POINT(
            List.of(SERVE, SERVE, SERVE, SERVE, SERVE, SERVE, FORWARD), "GET_MAX_OFFSET SEARCH_OFFSET_BY_TIMESTAMP"),
    SESSION(List.of(SERVE, SERVE, SERVE, COPY, SERVE, SERVE, FORWARD), "HEART_BEAT UNREGISTER_CLIENT"),
    /** Also the pulls of tools and agents, which mean this very replica. */
    LOOKUP(
            List.of(SERVE, SERVE, SERVE, SERVE, SERVE, SERVE, FORWARD),
            "GET_MIN_OFFSET GET_EARLIEST_MSG_STORETIME PEEK_MESSAGE QUERY_MESSAGE VIEW_MESSAGE_BY_ID POLLING_INFO"
                    + " GET_CONSUMER_LIST_BY_GROUP QUERY_ASSIGNMENT CHECK_CLIENT_CONFIG"),
    /** Changes what slaves copy from their master. A slave would confirm it, and then lose it. */
    CHANGE(
            List.of(SERVE, SERVE, FORWARD, FORWARD, FORWARD, FORWARD, FORWARD),
            "UPDATE_AND_CREATE_TOPIC UPDATE_AND_CREATE_TOPIC_LIST UPDATE_AND_CREATE_STATIC_TOPIC"
                    + " UPDATE_AND_CREATE_SUBSCRIPTIONGROUP UPDATE_AND_CREATE_SUBSCRIPTIONGROUP_LIST"
                    + " UPDATE_AND_GET_GROUP_FORBIDDEN SET_MESSAGE_REQUEST_MODE INVOKE_BROKER_TO_RESET_OFFSET"
                    + " CLONE_GROUP_OFFSET RESUME_CHECK_HALF_MESSAGE"),

    /**
     * Cannot be undone, so a former master sends its caller to look at the group again. Other slaves forward it, because RocketMQ's
     * admin client deletes a topic at every replica.
     */
    DELETION(
            List.of(SERVE, SERVE, FORWARD, REJECT, FORWARD, FORWARD, REJECT),
            "DELETE_TOPIC_IN_BROKER DELETE_TOPIC_IN_BROKER_LIST DELETE_SUBSCRIPTIONGROUP DELETE_SUBSCRIPTION_GROUP_LIST"),

    /** Changes users or ACLs. {@code mqadmin -c} sends it to every replica, in any order; see {@link RepeatedChanges}. */
    ACCESS_CHANGE(
            List.of(SERVE, SERVE, FORWARD, FORWARD, FORWARD, FORWARD, FORWARD),
            "AUTH_CREATE_USER AUTH_UPDATE_USER AUTH_DELETE_USER AUTH_CREATE_ACL AUTH_UPDATE_ACL AUTH_DELETE_ACL"),

    /**
     * Also all other requests of RocketMQ's default processor. An operator addresses a broker deliberately, so
     * {@link MisdirectedCommands} rejects those that a companion has forwarded.
     */
    ADMIN(
            List.of(SERVE, SERVE, SERVE, SERVE, SERVE, SERVE, SERVE),
            "GET_BROKER_LITE_INFO GET_PARENT_TOPIC_INFO GET_LITE_TOPIC_INFO"
                    + " GET_LITE_CLIENT_INFO GET_LITE_GROUP_INFO TRIGGER_LITE_DISPATCH");

    @SuppressWarnings("ImmutableEnumChecker") // From List.of.
    private final List<Route> routes;

    private final String requests;

    RequestKind(List<Route> routes, String requests) {
        this.routes = routes;
        this.requests = requests;
    }

    /** The codes that the running release has. */
    public List<Integer> codes() {
        return Arrays.stream(requests.split(" "))
                .flatMap(name -> ClientInternals.requestCode(name).stream())
                .toList();
    }

    public static List<Integer> codesOf(Predicate<RequestKind> kinds) {
        return Arrays.stream(values())
                .filter(kinds)
                .flatMap(kind -> kind.codes().stream())
                .toList();
    }

    Route routeIn(RoutingState state) {
        return routes.get(state.ordinal());
    }

    /** The kind of a request with one of this kind's codes. */
    public RequestKind refinedBy(RemotingCommand request) {
        return switch (this) {
            case POP -> Boolean.parseBoolean(field(request, "order")) ? ORDERED_POP : this;
            case PULL -> field(request, "consumerGroup").equals(MixAll.TOOLS_CONSUMER_GROUP) ? LOOKUP : this;
            default -> this;
        };
    }

    /** Whether it appends to the commit log. A pop appends its checkpoint. */
    public boolean appends() {
        return routeIn(RoutingState.BELOW_MINIMUM) == HOLD;
    }

    /** Whether it gets an error when it takes too long. Polls and tools choose their own timeouts, and see {@link UnansweredQueries}. */
    public boolean isAnsweredByDeadline() {
        return storesMessage() || this == ACK || this == CLAIM || this == OFFSET_COMMIT || this == SESSION;
    }

    /** Whether it stores a client's message, so that a second attempt can duplicate it. */
    boolean storesMessage() {
        return this == SEND || this == OTHER_WRITE;
    }

    /** Whether it changes the state of consumers, which a switchover hands over. */
    boolean changesProgress() {
        return this == POP || this == ORDERED_POP || this == ACK || this == CLAIM || this == OFFSET_COMMIT;
    }

    boolean changesMetadata() {
        return this == CHANGE || this == DELETION || this == ACCESS_CHANGE;
    }

    /** Whether RocketMQ may hold it until a message arrives. */
    public boolean isPoll() {
        return this == PULL || this == POP || this == ORDERED_POP || this == POP_NOTICE;
    }

    /** Empty if the request has no such field. */
    public static String field(RemotingCommand request, String name) {
        return request.getExtFields() == null
                ? ""
                : Objects.requireNonNullElse(request.getExtFields().get(name), "");
    }
}
