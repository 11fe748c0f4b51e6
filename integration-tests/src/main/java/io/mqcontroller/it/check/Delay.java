package io.mqcontroller.it.check;

import io.mqcontroller.it.history.ConsumerKind;
import io.mqcontroller.it.history.MessageKind;
import java.util.List;
import java.util.Locale;

/** Lists the measured delays from acknowledgement to delivery. A delay that the producer requested is subtracted. */
public enum Delay {
    PUSH,
    LITE_PULL,
    POP,
    ORDERLY,
    /** Until the first consumer has a transaction that was committed immediately. */
    TRANSACTION,
    /** Until the first consumer has a delayed or timed message. */
    SCHEDULED,
    /** From a request until its reply, so it includes a pause of sends. */
    REPLY;

    /** The consumers of which the first ends this delay; none if it is not measured for this kind. */
    List<ConsumerKind> consumersOf(MessageKind kind) {
        return switch (this) {
            case PUSH, LITE_PULL, POP, ORDERLY ->
                kind.isImmediate() ? List.of(ConsumerKind.valueOf(name())) : List.of();
            case TRANSACTION -> kind == MessageKind.TRANSACTION ? kind.consumers() : List.of();
            case REPLY -> List.of();
            case SCHEDULED -> kind.delayMs() > 0 ? kind.consumers() : List.of();
        };
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT).replace('_', ' ');
    }
}
