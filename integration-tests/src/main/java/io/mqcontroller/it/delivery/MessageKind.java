package io.mqcontroller.it.delivery;

import java.util.List;

/** Lists what the reference application sends. A message's key is its kind, a hyphen and a number. */
public enum MessageKind {
    SYNC,
    ASYNC,
    ORDERED,
    /** A transaction that is committed immediately. */
    TRANSACTION,
    ROLLED_BACK,
    /** A transaction that is committed only when the broker checks it. */
    CHECKED,
    /** Delayed by a delay level. */
    DELAYED,
    TIMED,
    /** The push and pop consumers reject its first delivery. */
    RETRIED,
    /** Counts as acknowledged when the push consumer's reply has arrived. */
    REQUEST;

    public static MessageKind of(String key) {
        return valueOf(key.substring(0, key.indexOf('-')));
    }

    /** The consumers that must receive an acknowledged message. */
    public List<ConsumerKind> consumers() {
        if (this == ROLLED_BACK) {
            return List.of();
        }
        return this == ORDERED
                ? List.of(ConsumerKind.ORDERLY)
                : List.of(ConsumerKind.PUSH, ConsumerKind.LITE_PULL, ConsumerKind.POP);
    }

    /** Whether the acknowledged write alone makes the message consumable. */
    public boolean isImmediate() {
        return this == SYNC || this == ASYNC || this == ORDERED;
    }

    /** The delay that the producer requests. */
    public long delayMs() {
        return this == DELAYED || this == TIMED ? 5_000 : 0;
    }
}
