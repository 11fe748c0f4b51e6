package io.mqcontroller.benchmark.datapath;

/**
 * Describes what the clients do.
 *
 * @param ratePerSecond the limit of the send rate, or 0 for none
 */
record Workload(int inFlight, int bodyBytes, int queues, int ratePerSecond, boolean consumed) {
    static final Workload BASE = new Workload(64, 1024, 8, 0, false);

    Workload oneInFlight() {
        return new Workload(1, bodyBytes, queues, ratePerSecond, consumed);
    }

    Workload withBodyBytes(int bytes) {
        return new Workload(inFlight, bytes, queues, ratePerSecond, consumed);
    }

    Workload withQueues(int count) {
        return new Workload(inFlight, bodyBytes, count, ratePerSecond, consumed);
    }

    Workload withRate(int perSecond) {
        return new Workload(inFlight, bodyBytes, queues, perSecond, consumed);
    }

    Workload withConsumer() {
        return new Workload(inFlight, bodyBytes, queues, ratePerSecond, true);
    }

    String topic() {
        return "datapath-" + queues;
    }
}
