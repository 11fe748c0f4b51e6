package io.mqcontroller.benchmark.datapath;

/** Names the figures of a sample. */
enum Metric {
    THROUGHPUT("messages/s"),
    P50("p50 ms"),
    P99("p99 ms"),
    END_TO_END_P50("end-to-end p50 ms"),
    END_TO_END_P99("end-to-end p99 ms"),
    CPU("CPU µs/message"),
    WAKE_UPS("wake-ups/message"),
    SYSTEM_CALLS("system calls/message"),
    CORE_SHARE("CPU, % of a core"),
    WAKE_UP_RATE("wake-ups/s"),
    SYSTEM_CALL_RATE("system calls/s"),
    JIT_SHARE("JIT % of CPU"),
    RESTING("resting sides' CPU, % of a core"),
    FAILED("failed sends"),
    EVICTIONS("evictions"),
    DRAIN("ms until dispatched everywhere"),
    MASTER_CPU("master's CPU µs/message"),
    CLIENT_CPU("client's CPU µs/message"),
    CPU_WITHOUT_JIT("CPU µs/message without JIT");

    private final String label;

    Metric(String label) {
        this.label = label;
    }

    /** Whether the rounds are summed, because a median would hide the incidents of a single round. */
    boolean isCount() {
        return this == FAILED || this == EVICTIONS;
    }

    boolean isOfSystemCalls() {
        return this == SYSTEM_CALLS || this == SYSTEM_CALL_RATE;
    }

    @Override
    public String toString() {
        return label;
    }
}
