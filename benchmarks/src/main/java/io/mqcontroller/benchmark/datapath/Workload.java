package io.mqcontroller.benchmark.datapath;

/** Describes what the clients do. */
record Workload(int inFlight, int bodyBytes, int queues, boolean consumed) {
    static final Workload BASE = new Workload(64, 1024, 8, false);

    Workload oneInFlight() {
        return new Workload(1, bodyBytes, queues, consumed);
    }

    Workload withBodyBytes(int bytes) {
        return new Workload(inFlight, bytes, queues, consumed);
    }

    Workload withQueues(int count) {
        return new Workload(inFlight, bodyBytes, count, consumed);
    }

    Workload withConsumer() {
        return new Workload(inFlight, bodyBytes, queues, true);
    }

    String topic() {
        return "datapath-" + queues;
    }
}
