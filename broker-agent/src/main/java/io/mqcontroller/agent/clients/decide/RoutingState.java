package io.mqcontroller.agent.clients.decide;

/** Names the states of a broker that decide where a request goes. They are the columns of {@link RequestKind}, in this order. */
public enum RoutingState {
    MASTER,
    /** A master with fewer than {@code minInSyncReplicas} replicas in sync. */
    BELOW_MINIMUM,
    /** The broker has no write permit, and follows no master. */
    FENCED,
    /** The broker is giving up the master's role, or lost it so recently that the routes of clients may still name it. */
    FORMER_MASTER,
    SLAVE,
    /** A slave whose master does not respond, or has not responded yet. */
    LONE_SLAVE,
    /** A former master that is closing its store, and keeps its ports open for its clients. */
    STOPPING,
    /** A stopping broker that has ended its forwarding, and responds to the last requests. */
    CLOSED;

    public boolean hasPermit() {
        return this == MASTER || this == BELOW_MINIMUM;
    }

    /** The route of a producer's send, which sets the pace of the {@link AdmissionQueue}. */
    public Route routeOfSends() {
        return RequestKind.SEND.routeIn(this);
    }
}
