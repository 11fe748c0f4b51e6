package io.mqcontroller.server.metrics;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.Timer;
import io.mqcontroller.server.remoting.RemotingObserver;
import io.mqcontroller.server.remoting.RequestCode;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/** Metrics of RocketMQ's protocol, as brokers and {@code mqadmin} speak it. The label {@code code} is the request code. */
public final class RemotingMetrics extends ConnectionMetrics implements RemotingObserver {
    private static final List<Integer> CODES = List.of(
            RequestCode.BROKER_HEARTBEAT,
            RequestCode.ALTER_SYNC_STATE_SET,
            RequestCode.ELECT_MASTER,
            RequestCode.REGISTER_BROKER,
            RequestCode.GET_REPLICA_INFO,
            RequestCode.GET_METADATA_INFO,
            RequestCode.GET_SYNC_STATE_DATA,
            RequestCode.UPDATE_CONTROLLER_CONFIG,
            RequestCode.GET_CONTROLLER_CONFIG,
            RequestCode.CLEAN_BROKER_DATA,
            RequestCode.GET_NEXT_BROKER_ID,
            RequestCode.APPLY_BROKER_ID,
            RequestCode.UNKNOWN);

    private final Map<Integer, OfCode> codes;
    private final Counter notified;
    private final Counter notNotified;
    private final ApacheNames apache;

    private record OfCode(Timer duration, RequestResults results) {}

    public RemotingMetrics(Metrics metrics) {
        this(metrics, ApacheNames.NONE);
    }

    public RemotingMetrics(Metrics metrics, ApacheNames apache) {
        super(metrics, "remoting");
        this.apache = apache;
        codes = CODES.stream().collect(Collectors.toUnmodifiableMap(code -> code, code -> of(code, metrics)));
        notified = notifications("sent", metrics);
        notNotified = notifications("failed", metrics);
    }

    private static OfCode of(int code, Metrics metrics) {
        String label = code == RequestCode.UNKNOWN ? "unknown" : Integer.toString(code);
        return new OfCode(
                metrics.timer(
                        "request.duration",
                        "Latency of requests over RocketMQ's protocol, by request code.",
                        "code",
                        label),
                new RequestResults(result -> metrics.counter(
                        "requests",
                        "Requests over RocketMQ's protocol, by request code and result.",
                        "code",
                        label,
                        "result",
                        result)));
    }

    private static Counter notifications(String result, Metrics metrics) {
        return metrics.counter(
                "role.notifications",
                "Role change notifications to brokers (request code 1008), by result.",
                "result",
                result);
    }

    @Override
    public void onRequest(int requestCode, int responseCode, long elapsedNanos) {
        OfCode code = codes.getOrDefault(requestCode, codes.get(RequestCode.UNKNOWN));
        code.results().count(RequestResults.Result.of(responseCode));
        code.duration().record(elapsedNanos, TimeUnit.NANOSECONDS);
        apache.onRequest(requestCode, responseCode, elapsedNanos);
    }

    @Override
    public void onNotification(boolean sent) {
        (sent ? notified : notNotified).increment();
    }
}
