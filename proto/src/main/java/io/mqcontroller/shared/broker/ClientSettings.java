package io.mqcontroller.shared.broker;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Holds the settings of a broker that change what its clients get. A client that moves between brokers with different values may be
 * rejected, or may miss messages.
 *
 * @param changed {@link #ACL}, {@link #PERMISSION}, and the values that differ from their defaults
 */
@NullMarked
public record ClientSettings(Map<String, String> changed) {

    /** Stands for {@code aclEnable}, {@code authenticationEnabled} and {@code authorizationEnabled}. */
    public static final String ACL = "acl";

    /** Has no default, so that it is unknown for an agent that does not report it. */
    public static final String PERMISSION = "brokerPermission";

    /** The value of a key that the broker's release lacks. */
    public static final String UNSUPPORTED = "(unsupported)";

    private static final String ACL_2 = "2.0";

    /** Agents report only other values, so a default here must never change. */
    private static final SortedMap<String, String> DEFAULTS = parse("""
            acl=none
            allowRecallWhenBrokerNotWriteable=true
            appendTopicForTimerDeleteKey=false
            authenticationWhitelist=
            authorizationWhitelist=
            autoCreateSubscriptionGroup=true
            autoCreateTopicEnable=true
            brokerPermission=(unsupported)
            brokerTopicEnable=true
            clusterTopicEnable=true
            defaultMessageRequestMode=PULL
            defaultPopShareQueueNum=-1
            defaultTopicQueueNums=8
            disableConsumeIfConsumerReadSlowly=false
            enableBroadcastOffsetStore=true
            enableCompaction=true
            enableLmq=false
            enableLmqQuota=false
            enableMixedMessageType=false
            enableMultiDispatch=false
            enablePopMessageThreshold=false
            enablePropertyFilter=false
            enableRegisterProducer=true
            enableRetryTopicV2=false
            fileReservedTime=72
            filterSupportRetry=false
            litePullMessageEnable=true
            longPollingEnable=true
            maxLiteSubscriptionCount=100000
            maxLmqConsumeQueueNum=20000
            maxMessageSize=4194304
            maxTopicLength=127
            messageDelayLevel=1s 5s 10s 30s 1m 2m 3m 4m 5m 6m 7m 8m 9m 10m 20m 30m 1h 2h
            messageIndexEnable=true
            minLiteTTl=900000
            msgTraceTopicName=RMQ_SYS_TRACE_TOPIC
            notifyConsumerIdsChangedEnable=true
            popResponseReturnActualRetryTopic=false
            priorityOrderAsc=true
            recallMessageEnable=false
            rejectPullConsumerEnable=false
            rejectTransactionMessage=false
            retrieveMessageFromPopRetryTopicV1=true
            serverLoadBalancerEnable=true
            skipWhenCKRePutReachMaxTimes=false
            timerCongestNumEachSlot=2147483647
            timerInterceptDelayLevel=false
            timerMaxDelaySec=259200
            timerPrecisionMs=1000
            timerWheelEnable=true
            transactionCheckMax=15
            transactionTimeOut=6000
            """);

    /** Limits that take nothing from clients when they rise. */
    private static final Set<String> LIMITS = Set.of(
            "defaultTopicQueueNums",
            "fileReservedTime",
            "maxLiteSubscriptionCount",
            "maxLmqConsumeQueueNum",
            "maxMessageSize",
            "maxTopicLength",
            "timerCongestNumEachSlot",
            "timerMaxDelaySec",
            "transactionCheckMax");

    /** Switches that only serve more requests when they are on. */
    private static final Set<String> FEATURES = Set.of(
            "allowRecallWhenBrokerNotWriteable",
            "autoCreateSubscriptionGroup",
            "autoCreateTopicEnable",
            "brokerTopicEnable",
            "clusterTopicEnable",
            "enableBroadcastOffsetStore",
            "enableLmq",
            "enableMixedMessageType",
            "enableMultiDispatch",
            "enablePropertyFilter",
            "enableRegisterProducer",
            "litePullMessageEnable",
            "longPollingEnable",
            "messageIndexEnable",
            "notifyConsumerIdsChangedEnable",
            "recallMessageEnable",
            "retrieveMessageFromPopRetryTopicV1",
            "timerWheelEnable");

    /** Switches that only reject more requests, or drop more messages, when they are on. */
    private static final Set<String> RESTRICTIONS = Set.of(
            "disableConsumeIfConsumerReadSlowly",
            "enableLmqQuota",
            "enablePopMessageThreshold",
            "rejectPullConsumerEnable",
            "rejectTransactionMessage",
            "skipWhenCKRePutReachMaxTimes");

    /** One setting of two brokers. */
    public record Difference(String key, String from, String to) {}

    public ClientSettings {
        changed = Collections.unmodifiableSortedMap(new TreeMap<>(changed));
    }

    private static SortedMap<String, String> parse(String lines) {
        return new TreeMap<>(lines.lines()
                .map(line -> line.split("=", 2))
                .collect(Collectors.toMap(parts -> parts[0], parts -> parts[1])));
    }

    public static SortedSet<String> keys() {
        return new TreeSet<>(DEFAULTS.keySet());
    }

    /**
     * Reads the effective values of a broker.
     *
     * @param values null for a key that its release lacks
     * @param hasAcl1 whether its release reads {@code aclEnable}
     */
    public static ClientSettings ofBroker(Function<String, @Nullable String> values, boolean hasAcl1) {
        // A broker does not list a key without a value.
        return of(values, hasAcl1, key -> defaultOf(key).isEmpty() ? "" : UNSUPPORTED);
    }

    /** Reads a {@code broker.conf}, for a release that has every key. */
    public static ClientSettings ofFile(Function<String, @Nullable String> values) {
        return of(values, true, ClientSettings::defaultOf);
    }

    private static ClientSettings of(
            Function<String, @Nullable String> values, boolean hasAcl1, Function<String, String> ifAbsent) {
        Map<String, String> changed = new TreeMap<>();
        for (String key : DEFAULTS.keySet()) {
            String value = Optional.ofNullable(values.apply(key))
                    .map(ClientSettings::normalized)
                    .orElseGet(() -> ifAbsent.apply(key));
            if (!value.equals(defaultOf(key))) {
                changed.put(key, value);
            }
        }
        changed.put(ACL, aclOf(values, hasAcl1));
        return new ClientSettings(changed);
    }

    private static String normalized(String value) {
        String text = value.strip().replaceAll("\\s+", " ");
        return text.matches("(?i)true|false") ? text.toLowerCase(Locale.ROOT) : text;
    }

    private static String aclOf(Function<String, @Nullable String> values, boolean hasAcl1) {
        boolean authenticates = isOn(values, "authenticationEnabled");
        boolean authorizes = isOn(values, "authorizationEnabled");
        if (authenticates || authorizes) {
            return ACL_2
                    + (authenticates ? "" : " without authentication")
                    + (authorizes ? "" : " without authorization");
        }
        return hasAcl1 && isOn(values, "aclEnable") ? "1.0" : "none";
    }

    /** Whether these settings ask for ACL 1.0, and would get less from a release that lacks it. */
    public static boolean dependsOnAcl1(Function<String, @Nullable String> values) {
        return isOn(values, "aclEnable") && !aclOf(values, false).equals(ACL_2);
    }

    private static boolean isOn(Function<String, @Nullable String> values, String key) {
        String value = values.apply(key);
        return value != null && Boolean.parseBoolean(value.strip());
    }

    private static String defaultOf(String key) {
        return DEFAULTS.getOrDefault(key, UNSUPPORTED);
    }

    public String get(String key) {
        return changed.getOrDefault(key, defaultOf(key));
    }

    /** What clients may lose when they move from this broker to the other. They cannot depend on a key that this broker lacks. */
    public List<Difference> differencesTo(ClientSettings other) {
        List<Difference> differences = new ArrayList<>();
        for (String key : DEFAULTS.keySet()) {
            String from = get(key);
            String to = other.get(key);
            boolean unused = from.equals("false") || (from.equals(defaultOf(key)) && !from.equals("true"));
            // Operators close a broker in order to move its clients, so the commands check the permission themselves.
            if (!from.equals(to)
                    && !key.equals(PERMISSION)
                    && !from.equals(UNSUPPORTED)
                    && !(to.equals(UNSUPPORTED) && unused)
                    && !isGain(key, from, to)) {
                differences.add(new Difference(key, from, to));
            }
        }
        return differences;
    }

    private static boolean isGain(String key, String from, String to) {
        if (LIMITS.contains(key)) {
            return isNumber(from) && isNumber(to) && Integer.parseInt(to) >= Integer.parseInt(from);
        }
        return (FEATURES.contains(key) && to.equals("true")) || (RESTRICTIONS.contains(key) && to.equals("false"));
    }

    /** A broker ignores a value that does not fit its field, and uses the default. */
    private static boolean isNumber(String value) {
        return value.matches("\\d{1,10}") && Long.parseLong(value) <= Integer.MAX_VALUE;
    }
}
