package io.mqcontroller.controller.state;

import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/**
 * Says why a replica should be master only as a last resort.
 *
 * @param code for decisions
 * @param text for people
 */
@NullMarked
public record Unfitness(Code code, String text) {
    /** {@code UnfitCode} in {@code words.proto} has the same names, and explains them. */
    public enum Code {
        OTHER,
        STORE_FAILING,
        STORE_HUNG,
        ROLE_SWITCH_FAILED,
        ISOLATED,
        JUST_STARTED,
        NO_ACCESS_TO_MASTER,
        LOG_NOT_REPLICATED,
        LOG_FOREIGN,
        LOG_CORRUPT,
        STATE_INCOMPLETE,
        READ_ONLY,
        CHECK_FAILED;

        /** Returns an unfitness with this code, or none if the text is empty. */
        public Optional<Unfitness> because(String text) {
            return text.isEmpty() ? Optional.empty() : Optional.of(new Unfitness(this, text));
        }

        public boolean isCodeOf(Optional<Unfitness> unfitness) {
            return unfitness.isPresent() && unfitness.get().code() == this;
        }
    }

    /** Returns the text, or "" for a fit replica. */
    public static String textOf(Optional<Unfitness> unfitness) {
        return unfitness.map(Unfitness::text).orElse("");
    }
}
