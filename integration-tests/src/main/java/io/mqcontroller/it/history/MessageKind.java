package io.mqcontroller.it.history;

import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Lists the kinds of message. The reference application's keys are a kind, a hyphen and a number. */
public enum MessageKind {
    /** Any message of another client. The load's own consumers must receive it. */
    PLAIN,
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

    private static final Map<String, MessageKind> BY_NAME =
            Stream.of(values()).collect(Collectors.toMap(MessageKind::name, kind -> kind));

    public static MessageKind of(String key) {
        return BY_NAME.getOrDefault(key.substring(0, Math.max(0, key.indexOf('-'))), PLAIN);
    }

    /** The reference application's consumers that must receive an acknowledged message. */
    public List<ConsumerKind> consumers() {
        if (this == PLAIN || this == ROLLED_BACK) {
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
