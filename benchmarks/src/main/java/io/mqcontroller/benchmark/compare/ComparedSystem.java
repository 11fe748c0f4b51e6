package io.mqcontroller.benchmark.compare;

import java.util.Locale;

/** Names the systems that are compared. */
enum ComparedSystem {
    OURS("mqcontroller with the agent"),
    UNMODIFIED("mqcontroller without the agent"),
    APACHE("Apache's controller"),
    DLEDGER("DLedger mode");

    final String title;

    ComparedSystem(String title) {
        this.title = title;
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
