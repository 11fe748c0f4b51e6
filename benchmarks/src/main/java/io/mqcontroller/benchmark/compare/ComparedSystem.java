package io.mqcontroller.benchmark.compare;

import java.util.Locale;

/** Names the systems that are compared. */
enum ComparedSystem {
    OURS("mqcontroller with the agent"),
    BESIDE("the other build"),
    UNMODIFIED("mqcontroller without the agent"),
    APACHE("Apache's controller"),
    DLEDGER("DLedger mode");

    final String title;

    ComparedSystem(String title) {
        this.title = title;
    }

    boolean hasAgents() {
        return this == OURS || this == BESIDE;
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
