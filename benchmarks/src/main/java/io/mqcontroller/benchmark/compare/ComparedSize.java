package io.mqcontroller.benchmark.compare;

import io.mqcontroller.aged.AgedStore;
import io.mqcontroller.aged.Trait;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;

/** Names the sizes of the stores and of the crowd. */
enum ComparedSize {
    NEW(0, 0, 0),
    AGED(500, 1_000_000, 200),
    LARGE(5_000, 10_000_000, 2_000);

    private static final int MESSAGE_BYTES = 256;

    /** As many as keep the largest store below 4 GB. */
    private static final int EXPIRED_ENTRIES = 8_000;

    private final int queues;
    private final int messages;
    final int clients;

    ComparedSize(int queues, int messages, int clients) {
        this.queues = queues;
        this.messages = messages;
        this.clients = clients;
    }

    Optional<AgedStore> store(long nowMs) {
        return this == NEW
                ? Optional.empty()
                : Optional.of(new AgedStore(
                        Set.of(Trait.TRIMMED_LOG, Trait.TIMED, Trait.POPPED),
                        queues,
                        messages,
                        MESSAGE_BYTES,
                        EXPIRED_ENTRIES,
                        nowMs));
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
