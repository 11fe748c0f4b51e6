package io.mqcontroller.shared.broker;

import io.mqcontroller.shared.config.FileText;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/**
 * Removes the default values that RocketMQ has written into a broker's file. It does that for any change at run time, and for
 * {@code mqbroker -p}, so they are nobody's choice.
 *
 * <p>RocketMQ writes each of well over 100 keys once, as {@code key=value}. A line with spaces, and a repetition, are a person's.
 *
 * @param bytes the file without those lines, with the same line numbers
 * @param dropped the lines that were removed
 */
@NullMarked
public record RewrittenFile(byte[] bytes, List<String> dropped) {
    /** Below the number of keys in RocketMQ 4.3, and far above what people write. */
    private static final int MIN_GENERATED_LINES = 100;

    private static final Pattern GENERATED_LINE = Pattern.compile("(?m)^\\w+=");

    /** RocketMQ's defaults of the keys that mean something else to the agent while they are unset. */
    public static final List<String> DEFAULT_LINES = List.of(
            "allAckInSyncStateSet=false",
            "appendCkAsync=false",
            "brokerHeartbeatInterval=1000",
            "cleanFileForciblyEnable=true",
            "commitCommitLogLeastPages=4",
            "commitIntervalCommitLog=200",
            "controllerHeartBeatTimeoutMills=10000",
            "fileReservedTime=72",
            "flushDiskType=ASYNC_FLUSH",
            "haSendHeartbeatInterval=5000",
            "haTransferBatchSize=32768",
            "inSyncReplicas=1",
            "minInSyncReplicas=1",
            "serverNettyWorkerGroupEnable=true",
            "serverSelectorThreads=3",
            "serverWorkerThreads=8");

    /** Leaves a file that a person wrote unchanged. */
    public static RewrittenFile of(byte[] bytes) {
        FileText file = FileText.ofLatin1(bytes);
        String text = file.text();
        if (GENERATED_LINE.matcher(text).results().count() < MIN_GENERATED_LINES) {
            return new RewrittenFile(bytes, List.of());
        }
        List<String> dropped = new ArrayList<>();
        for (String line : DEFAULT_LINES) {
            Matcher written = Pattern.compile("(?m)^" + line + "$").matcher(text);
            if (written.find()) {
                text = written.replaceFirst("");
                dropped.add(line);
            }
        }
        return new RewrittenFile(file.withText(text), List.copyOf(dropped));
    }

    /** Formats a line that keeps its meaning in a file of any length. */
    public static String line(String key, String value) {
        String line = BrokerConf.line(key, value);
        return DEFAULT_LINES.contains(line) ? BrokerConf.chosenLine(key, value) : line;
    }
}
