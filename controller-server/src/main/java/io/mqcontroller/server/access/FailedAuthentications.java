package io.mqcontroller.server.access;

import static io.mqcontroller.shared.log.Quoted.quoted;

import io.mqcontroller.server.port.ClientText;
import io.mqcontroller.shared.log.LogLimiter;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Logs failed authentications, and limits their rate for each user and source host. An attempt over the limit waits and is never
 * rejected for that, and other hosts and other users do not wait. So guessing is slow, but locks no client out. Any thread.
 */
final class FailedAuthentications {
    /** Each failure adds this much to the debt of its user and host. */
    static final long MS_PER_FAILURE = 100;

    /** The debt up to which no attempt waits: a broker with a wrong secret stays below it. */
    static final long FREE_MS = 1_000;

    static final int MAX_NAME_CHARS = 64;

    private static final Logger AUDIT = LoggerFactory.getLogger("audit");
    private static final int MAX_SOURCES = 2_048;
    private static final long LOG_AGAIN_MS = 10_000;

    /** The least recently failed first. */
    private final Map<Source, Debt> debts = new LinkedHashMap<>();

    private final Map<Protocol, LogLimiter> logs = new EnumMap<>(Protocol.class);

    /** Where an authentication failed. */
    enum Protocol {
        PEER,
        RPC,
        REMOTING,
        HTTP
    }

    private record Source(String host, String user) {
        static Source of(Caller caller, String user) {
            return new Source(caller.host(), ClientText.cut(user, MAX_NAME_CHARS));
        }
    }

    private static final class Debt {
        private long paidAtMs;
        private final Map<Protocol, Long> loggedAtMs = new EnumMap<>(Protocol.class);

        Debt(long nowMs) {
            paidAtMs = nowMs;
        }
    }

    FailedAuthentications() {
        for (Protocol protocol : Protocol.values()) {
            logs.put(protocol, new LogLimiter(1, 1_000));
        }
    }

    /** How long an attempt has to wait before it is checked; 0: not at all. */
    synchronized long throttleMs(Caller caller, String user, long nowMs) {
        Debt debt = debts.isEmpty() ? null : debts.get(Source.of(caller, user));
        return debt == null ? 0 : Math.max(0, debt.paidAtMs - FREE_MS - nowMs);
    }

    /** @param what failed, for the log */
    void add(Protocol protocol, Caller caller, String user, String what, long nowMs) {
        LogLimiter log = logs.get(protocol);
        if (count(protocol, Source.of(caller, user), nowMs) && log.admits()) {
            AUDIT.atWarn()
                    .addKeyValue("protocol", protocol.name().toLowerCase(Locale.ROOT))
                    .addKeyValue("remote", quoted(caller))
                    .addKeyValue("cause", quoted(what))
                    .addKeyValue("skipped", log.takeSkipped())
                    .log("event=authentication_failed");
        }
    }

    /** Returns whether the source is due for a log line. */
    private synchronized boolean count(Protocol protocol, Source source, long nowMs) {
        Debt known = debts.remove(source);
        Debt debt = known == null ? new Debt(nowMs) : known;
        // Capped, because failures that did not wait, such as those in the grace period, must not pile up.
        debt.paidAtMs = Math.min(Math.max(debt.paidAtMs, nowMs) + MS_PER_FAILURE, nowMs + FREE_MS + 2 * MS_PER_FAILURE);
        debts.put(source, debt);
        if (debts.size() > MAX_SOURCES) {
            debts.remove(debts.keySet().iterator().next());
        }
        Long loggedAtMs = debt.loggedAtMs.get(protocol);
        boolean due = loggedAtMs == null || nowMs - loggedAtMs >= LOG_AGAIN_MS;
        if (due) {
            debt.loggedAtMs.put(protocol, nowMs);
        }
        return due;
    }
}
