package io.mqcontroller.benchmark.datapath;

/**
 * Describes what the clients do.
 *
 * @param intervalNanos between two sends; 0: each follows a response immediately
 */
record Workload(int inFlight, int bodyBytes, int queues, boolean consumed, long intervalNanos) {
    static final Workload BASE = new Workload(64, 1024, 8, false, 0);
    static final Workload NONE = new Workload(0, 1024, 8, false, 0);

    Workload oneInFlight() {
        return new Workload(1, bodyBytes, queues, consumed, intervalNanos);
    }

    Workload withBodyBytes(int bytes) {
        return new Workload(inFlight, bytes, queues, consumed, intervalNanos);
    }

    Workload withQueues(int count) {
        return new Workload(inFlight, bodyBytes, count, consumed, intervalNanos);
    }

    Workload withConsumer() {
        return new Workload(inFlight, bodyBytes, queues, true, intervalNanos);
    }

    Workload atRate(int perSecond) {
        return new Workload(inFlight, bodyBytes, queues, consumed, 1_000_000_000L / perSecond);
    }

    boolean isSaturating() {
        return inFlight > 0 && intervalNanos == 0;
    }

    String topic() {
        return "datapath-" + queues;
    }
}
