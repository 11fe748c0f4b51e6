package io.mqcontroller.agent.core;

import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/**
 * Says why a replica should be master only as a last resort.
 *
 * @param code for decisions
 * @param text for people; not empty, because a heartbeat has an empty text for a fit replica
 */
@NullMarked
public record Unfitness(Code code, String text) {
    /** Each code has a value of the same name in {@code UnfitCode} of {@code words.proto}. */
    public enum Code {
        /** The broker gives only a text. */
        OTHER,
        /** The store rejects writes, or soon will. */
        STORE_FAILING,
        /** A probe of the store has not returned. */
        STORE_HUNG,
        /** A role switch keeps failing, or hangs. */
        ROLE_SWITCH_FAILED,
        /** The master reaches none of its slaves. */
        ISOLATED,
        /** The slave has just started, and could not accept writes before a lease has passed. */
        JUST_STARTED,
        /** A setting, a credential or the network keeps the slave's requests from being served. */
        NO_ACCESS_TO_MASTER,
        /** The slave cannot replicate the commit log, or has a large backlog. */
        LOG_NOT_REPLICATED,
        /** The commit logs of the slave and its master have different histories. Either may be the wrong one. */
        LOG_FOREIGN,
        /** A comparison has found the commit log corrupt. */
        LOG_CORRUPT,
        /** Broker metadata, consume queues or other state beside the commit log lags or is incomplete. */
        STATE_INCOMPLETE;

        /** Returns an unfitness with this code, or none if the text is empty. */
        public Optional<Unfitness> because(String text) {
            return text.isEmpty() ? Optional.empty() : Optional.of(new Unfitness(this, text));
        }
    }

    public Unfitness {
        if (text.isEmpty()) {
            throw new IllegalArgumentException("the unfitness " + code + " needs a text");
        }
    }

    /** Returns the text, or "" for a fit replica. */
    public static String textOf(Optional<Unfitness> unfitness) {
        return unfitness.map(Unfitness::text).orElse("");
    }
}
