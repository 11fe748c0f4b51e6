package io.mqcontroller.agent.clients.decide;

import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;

/**
 * Holds the table of client requests, and decides their {@linkplain #route route}. Each kind lists its requests by their names in
 * RocketMQ's {@code RequestCode}, because not every release has all of them.
 */
public enum RequestKind {
    SEND("SEND_MESSAGE SEND_MESSAGE_V2 SEND_BATCH_MESSAGE"),
    /** A consumer returns a message for a retry. */
    SEND_BACK("CONSUMER_SEND_MSG_BACK"),
    REPLY("SEND_REPLY_MESSAGE SEND_REPLY_MESSAGE_V2"),
    RECALL("RECALL_MESSAGE"),
    /** A producer never learns that the end of its transaction was rejected, so it needs only the permit, and is always forwarded. */
    TRANSACTION_END("END_TRANSACTION"),
    PULL("PULL_MESSAGE LITE_PULL_MESSAGE"),
    /** A pull in the consumer group of tools and agents, which mean this very replica. */
    TOOL_PULL(""),
    /** Only a master stores what was popped, so that other brokers deliver messages again and again. */
    POP("POP_MESSAGE"),
    /** A pop of a Lite topic, or of a FIFO group. */
    ORDERED_POP("POP_LITE_MESSAGE"),
    POP_NOTICE("NOTIFICATION"),
    ACK("ACK_MESSAGE BATCH_ACK_MESSAGE CHANGE_MESSAGE_INVISIBLETIME"),
    /** Takes or releases queues, or Lite topics. */
    CLAIM("LOCK_BATCH_MQ UNLOCK_BATCH_MQ LITE_SUBSCRIPTION_CTL"),
    OFFSET_COMMIT("UPDATE_CONSUMER_OFFSET"),
    OFFSET_QUERY("QUERY_CONSUMER_OFFSET"),
    /** A consumer without an offset chooses by these where to begin. */
    STARTING_POINT("GET_MAX_OFFSET SEARCH_OFFSET_BY_TIMESTAMP"),
    SESSION("HEART_BEAT UNREGISTER_CLIENT"),
    /** A former master's own list is complete after a switchover, and empty after a restart. */
    CONSUMER_LIST("GET_CONSUMER_LIST_BY_GROUP"),
    LOOKUP("GET_MIN_OFFSET GET_EARLIEST_MSG_STORETIME PEEK_MESSAGE QUERY_MESSAGE VIEW_MESSAGE_BY_ID POLLING_INFO"
            + " QUERY_ASSIGNMENT CHECK_CLIENT_CONFIG"),
    /** Changes what slaves copy from their master. A slave would confirm it, and then lose it. */
    CHANGE("UPDATE_AND_CREATE_TOPIC UPDATE_AND_CREATE_TOPIC_LIST UPDATE_AND_CREATE_STATIC_TOPIC"
            + " UPDATE_AND_CREATE_SUBSCRIPTIONGROUP UPDATE_AND_CREATE_SUBSCRIPTIONGROUP_LIST"
            + " UPDATE_AND_GET_GROUP_FORBIDDEN SET_MESSAGE_REQUEST_MODE INVOKE_BROKER_TO_RESET_OFFSET"
            + " CLONE_GROUP_OFFSET RESUME_CHECK_HALF_MESSAGE"),
    /**
     * Cannot be undone, so a former master sends its caller to look at the group again. Other slaves forward it, because RocketMQ's
     * admin client deletes a topic at every replica.
     */
    DELETION(
            "DELETE_TOPIC_IN_BROKER DELETE_TOPIC_IN_BROKER_LIST DELETE_SUBSCRIPTIONGROUP DELETE_SUBSCRIPTION_GROUP_LIST"),
    /** Changes users or ACLs. {@code mqadmin -c} sends it to every replica, in any order. */
    ACCESS_CHANGE("AUTH_CREATE_USER AUTH_UPDATE_USER AUTH_DELETE_USER AUTH_CREATE_ACL AUTH_UPDATE_ACL AUTH_DELETE_ACL"),
    /** Another agent sends truncated messages again. It is not forwarded, because its sender learns of the next master itself. */
    RESEND(""),
    /** Another agent asks which messages of its resend have arrived. */
    RESEND_CHECK(""),
    /** An operator addresses this very broker. Such requests that no kind lists go straight to RocketMQ's default processor. */
    ADMIN("CLEAN_EXPIRED_CONSUMEQUEUE CLEAN_UNUSED_TOPIC GET_BROKER_LITE_INFO GET_PARENT_TOPIC_INFO"
            + " GET_LITE_TOPIC_INFO GET_LITE_CLIENT_INFO GET_LITE_GROUP_INFO TRIGGER_LITE_DISPATCH");

    /** Has a row for each kind, and a column for each {@link RoutingState}. */
    private static final Map<RequestKind, List<Route>> ROUTES = parse("""
            kind             master    below     fenced    former    slave     lone      stopping  closed
            SEND             serve     hold      reject    forward   reject    reject    forward   reject
            SEND_BACK        serve     hold      reject    forward   reject    reject    forward   reject
            REPLY            serve     hold      reject    forward   reject    reject    forward   reject
            RECALL           serve     hold      reject    forward   reject    reject    forward   reject
            TRANSACTION_END  serve     serve     forward   forward   forward   forward   forward   forward
            PULL             serve     serve     serve     serve     serve     serve     forward   forward
            TOOL_PULL        serve     serve     serve     serve     serve     serve     forward   forward
            POP              serve     hold      serve     forward   forward   serve     forward   forward
            ORDERED_POP      serve     hold      forward   forward   forward   forward   forward   forward
            POP_NOTICE       serve     serve     serve     forward   forward   serve     forward   forward
            ACK              serve     hold      forward   forward   forward   forward   forward   forward
            CLAIM            serve     serve     forward   forward   forward   forward   forward   forward
            OFFSET_COMMIT    serve     serve     serve     forward   forward   forward   forward   forward
            OFFSET_QUERY     serve     serve     serve     forward   forward   serve     forward   forward
            STARTING_POINT   serve     serve     serve     serve     serve     serve     forward   forward
            SESSION          serve     serve     serve     copy      serve     serve     forward   forward
            CONSUMER_LIST    serve     serve     serve     try       serve     serve     forward   forward
            LOOKUP           serve     serve     serve     serve     serve     serve     forward   forward
            CHANGE           serve     serve     forward   forward   forward   forward   forward   forward
            DELETION         serve     serve     forward   reject    forward   forward   reject    reject
            ACCESS_CHANGE    serve     serve     forward   forward   forward   forward   forward   forward
            RESEND           serve     hold      reject    reject    reject    reject    reject    reject
            RESEND_CHECK     serve     serve     reject    reject    reject    reject    reject    reject
            ADMIN            serve     serve     serve     serve     serve     serve     serve     serve
            """);

    private final String requests;

    RequestKind(String requests) {
        this.requests = requests;
    }

    private static Map<RequestKind, List<Route>> parse(String table) {
        Map<RequestKind, List<Route>> routes = new EnumMap<>(RequestKind.class);
        for (String row : table.toUpperCase(Locale.ROOT).lines().skip(1).toList()) {
            List<String> cells = List.of(row.split(" +"));
            routes.put(
                    valueOf(cells.getFirst()),
                    cells.stream().skip(1).map(Route::valueOf).toList());
        }
        return routes;
    }

    public List<String> requestNames() {
        return requests.isEmpty() ? List.of() : List.of(requests.split(" "));
    }

    /** The entry of the table. */
    public Route routeIn(RoutingState state) {
        return Objects.requireNonNull(ROUTES.get(this)).get(state.ordinal());
    }

    /**
     * Decides the route of a request. The {@link AdmissionQueue} asks while the request waits, and the dispatcher again under the permit.
     *
     * @param forwarded whether another broker has forwarded it
     * @param hasUsableCopy whether this broker's data are recent enough for it, and open to its client
     */
    public Route route(RoutingState state, boolean forwarded, boolean hasUsableCopy) {
        Route route = routeIn(state);
        if (state.hasPermit()) {
            return route;
        } else if (forwarded) {
            // Two brokers could pass it to and fro. This one may be elected, but not master yet, so the sender retries.
            return this == SESSION && route != Route.FORWARD ? Route.SERVE : Route.REJECT;
        }
        return route == Route.SERVE && !hasUsableCopy ? Route.FORWARD : route;
    }

    /** Whether it passes the {@link AdmissionQueue}. */
    public boolean isQueued() {
        return appends() || isAnsweredByDeadline();
    }

    /** Whether a switchover waits for its effect. */
    public boolean countsAsWrite() {
        return appends() || changesProgress() || this == RESEND_CHECK;
    }

    /** Whether it appends to the commit log. A pop appends its checkpoint. */
    public boolean appends() {
        return storesMessage() || routeIn(RoutingState.BELOW_MINIMUM) == Route.HOLD;
    }

    /** Whether it gets an error when it takes too long. Polls and tools choose their own timeouts. */
    public boolean isAnsweredByDeadline() {
        return storesMessage() || this == ACK || this == CLAIM || this == OFFSET_COMMIT || this == SESSION;
    }

    /** Whether it stores a client's message, so that a second attempt can duplicate it. */
    public boolean storesMessage() {
        return isSend() || this == REPLY || this == RECALL || this == TRANSACTION_END;
    }

    /** Whether its message is one that the group has accepted before. */
    public boolean storesCopy() {
        return this == SEND_BACK || this == TRANSACTION_END;
    }

    /** Whether RocketMQ's processor of sends serves it. */
    public boolean isSend() {
        return this == SEND || this == SEND_BACK;
    }

    /** Whether it changes the state of consumers, which a switchover hands over. */
    public boolean changesProgress() {
        return this == POP || this == ORDERED_POP || this == ACK || this == CLAIM || this == OFFSET_COMMIT;
    }

    public boolean changesMetadata() {
        return this == CHANGE || this == DELETION || this == ACCESS_CHANGE;
    }

    /** Whether RocketMQ may hold it until a message arrives. */
    public boolean isPoll() {
        return this == PULL || this == POP || this == ORDERED_POP || this == POP_NOTICE;
    }

    public boolean deliversMessages() {
        return this == PULL || this == TOOL_PULL || this == POP || this == ORDERED_POP;
    }

    /** Whether it shows that its client takes this broker for the master. Other clients also send heartbeats here, and tools look things up. */
    public boolean showsRoute() {
        return this != SESSION && this != CONSUMER_LIST && this != LOOKUP && this != TOOL_PULL;
    }
}
