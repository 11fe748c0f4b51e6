package io.mqcontroller.agent.runtime;

/** Names the requests that agents send to each other on their brokers' client ports, with their request codes. */
public enum AgentRequest {
    LEASE_QUESTION(19_001),
    LOG_RANGE(19_002),
    METADATA_CHANGES(19_003),
    DAMAGE_REPORT(19_004),
    LOG_STATE(19_005),
    AUTHENTICATES(19_006),
    QUEUE_STATES(19_010),
    QUEUE_ENTRIES(19_011),
    RESEND_CHECK(19_020),
    RESEND_STORE(19_021),
    TABLE_ENTRIES(19_040),
    RESTORE_OFFSETS(19_041);

    private static final int FIRST_RESERVED = 19_000;
    private static final int LAST_RESERVED = 19_099;

    private final int code;

    AgentRequest(int code) {
        this.code = code;
    }

    public int code() {
        return code;
    }

    /** Whether agents use this code, or a later release of them may. */
    public static boolean isReserved(int code) {
        return code >= FIRST_RESERVED && code <= LAST_RESERVED;
    }
}
