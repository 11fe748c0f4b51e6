package io.mqcontroller.benchmark.compare;

import io.mqcontroller.it.load.Client;
import io.mqcontroller.it.process.Checkout;
import io.mqcontroller.it.recovery.RecoveryMeter;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import picocli.CommandLine.Option;

/** Holds the options that describe the producer and the consumer. */
final class ClientOptions {
    private static final String ROUTE_REFRESH = "pollNameServerInterval";

    /** The client and the settings that docs/applications.md recommends. */
    private static final String RECOMMENDED_RELEASE = "5.3.3";

    private static final Map<String, String> RECOMMENDED_SETTINGS = Map.ofEntries(
            Map.entry(ROUTE_REFRESH, "500"),
            Map.entry("heartbeatBrokerInterval", "1000"),
            Map.entry("mqClientApiTimeout", "1000"),
            Map.entry("com.rocketmq.remoting.client.connect.timeout", "500"),
            Map.entry("sendMsgTimeout", "15000"),
            Map.entry("retryTimesWhenSendFailed", "20"));

    @Option(names = "--rate", split = ",", paramLabel = "RATE", description = "Sends a second; 100 by default.")
    private List<Integer> rates = List.of(100);

    @Option(
            names = "--recommended-clients",
            description = "Uses the recommended client settings, and the release " + RECOMMENDED_RELEASE + ".")
    private boolean recommended;

    @Option(
            names = "--client-release",
            split = ",",
            paramLabel = "RELEASE",
            description = "Of RocketMQ's client, such as 4.9.7 or 5.3.3; the newest by default.")
    private List<String> releases = List.of();

    @Option(
            names = "--client-setting",
            paramLabel = "NAME=VALUE",
            description = "A property of the producer and the consumer, such as sendMsgTimeout; may be repeated."
                    + " A name with a dot is a system property.")
    private Map<String, String> ownSettings = Map.of();

    @Option(names = "--callers", description = "The most synchronous sends in flight: ${DEFAULT-VALUE}.")
    private int callers = RecoveryMeter.CALLERS;

    boolean areValid() {
        return callers > 0 && rates.stream().allMatch(rate -> rate > 0);
    }

    /** One load for each release and rate. Fails if the build lacks a release. */
    List<RecoveryMeter.Clients> loads() {
        List<String> chosen =
                releases.isEmpty() ? List.of(recommended ? RECOMMENDED_RELEASE : Checkout.NEWEST_RELEASE) : releases;
        chosen.forEach(Checkout::rocketMqJars);
        Map<String, String> settings = new TreeMap<>(recommended ? RECOMMENDED_SETTINGS : Map.of());
        settings.putAll(ownSettings);
        return chosen.stream()
                .flatMap(release ->
                        rates.stream().map(rate -> new RecoveryMeter.Clients(release, rate, callers, settings)))
                .toList();
    }

    static long routeRefreshMs(RecoveryMeter.Clients clients) {
        return Long.parseLong(
                clients.settings().getOrDefault(ROUTE_REFRESH, Long.toString(Client.DEFAULT_ROUTE_REFRESH_MS)));
    }
}
