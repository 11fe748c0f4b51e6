package io.mqcontroller.agent.core.reports;

import java.util.List;
import org.jspecify.annotations.NullMarked;

/** Says whether a broker's client ports require TLS, and which of their connections need an operator's attention. */
@NullMarked
public record ClientCensus(boolean tlsRequired, Connections withoutTls, Connections withFailoverBug) {
    /** Counts connections, and names the hosts and versions of a few. */
    public record Connections(int count, List<String> examples) {}
}
