package io.mqcontroller.controller.decide;

import io.mqcontroller.controller.state.MetadataRecord;
import io.mqcontroller.controller.state.Refusal;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;

/** Result of a decision: records to replicate, with the reply that is sent when they are committed, or a refusal. */
public sealed interface Decision<R> {
    /** @param records in the order of replay; empty: nothing needs to change */
    record Accepted<R>(List<MetadataRecord> records, R result) implements Decision<R> {
        public Accepted {
            records = List.copyOf(records);
            Objects.requireNonNull(result, "result");
        }
    }

    /** Nothing changes. {@code message} says what, where, and what would be right. */
    record Refused<R>(Refusal refusal, String message) implements Decision<R> {
        public Refused {
            Objects.requireNonNull(refusal, "refusal");
            Objects.requireNonNull(message, "message");
        }
    }

    /** Continues with the result of a step that changes nothing, such as a look-up. A refusal stays as it is. */
    default <T> Decision<T> then(Function<R, Decision<T>> next) {
        return switch (this) {
            case Accepted<R> accepted -> next.apply(accepted.result());
            case Refused<R> refused -> refused(refused.refusal(), refused.message());
        };
    }

    static <R> Decision<R> noChange(R result) {
        return new Accepted<>(List.of(), result);
    }

    static <R> Decision<R> of(List<MetadataRecord> records, R result) {
        return new Accepted<>(records, result);
    }

    static <R> Decision<R> refused(Refusal refusal, String message) {
        return new Refused<>(refusal, message);
    }
}
