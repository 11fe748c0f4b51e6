package io.mqcontroller.it.delivery;

/** Identifies one message for one consumer group, which should process it exactly once. */
public record Receipt(String key, ConsumerKind consumer) {
    /** Whether its delivery can wait for a time that a broker's clock has put on it. */
    public boolean dependsOnBrokerClock() {
        MessageKind kind = MessageKind.of(key);
        return consumer == ConsumerKind.POP || kind == MessageKind.TRANSACTION || kind == MessageKind.CHECKED;
    }
}
