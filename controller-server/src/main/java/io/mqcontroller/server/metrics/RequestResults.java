package io.mqcontroller.server.metrics;

import io.micrometer.core.instrument.Counter;
import io.mqcontroller.proto.controller.StatusCode;
import java.util.EnumMap;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;

/** Counts the requests of one kind by their results. */
final class RequestResults {
    /** Results of requests, whatever protocol they came by. Few, so that the series stay few. */
    enum Result {
        OK,
        NOT_LEADER,
        OVERLOADED,
        UNKNOWN_OUTCOME,
        REFUSED;

        /** @param responseCode RocketMQ's */
        static Result of(int responseCode) {
            return switch (responseCode) {
                case 0 -> OK;
                case 1 -> UNKNOWN_OUTCOME;
                case 2 -> OVERLOADED;
                case 2007 -> NOT_LEADER;
                default -> REFUSED;
            };
        }

        static Result of(StatusCode code) {
            return switch (code) {
                case OK -> OK;
                case NOT_LEADER -> NOT_LEADER;
                case OVERLOADED -> OVERLOADED;
                case UNKNOWN_OUTCOME -> UNKNOWN_OUTCOME;
                default -> REFUSED;
            };
        }
    }

    private final Map<Result, Counter> results = new EnumMap<>(Result.class);

    /** @param counter makes the counter of a result, from its label */
    RequestResults(Function<String, Counter> counter) {
        for (Result result : Result.values()) {
            results.put(result, counter.apply(result.name().toLowerCase(Locale.ROOT)));
        }
    }

    void count(Result result) {
        results.get(result).increment();
    }
}
