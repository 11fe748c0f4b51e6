package io.mqcontroller.controller.decide;

import io.mqcontroller.proto.controller.StopFinding;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/** Lists the obstacles and the warnings of the {@link StopRule}. The names are codes that users rely on. */
@NullMarked
public enum StopReason {
    QUORUM_LOST("the controllers would lose their majority"),
    NO_NAME_SERVER("none of the name servers {servers} would be left"),
    WRITES_STOP("{group} would not accept writes: {causes}"),
    WRITES_IN_DOUBT("{group} might not accept writes: {causes}"),
    MESSAGES_AT_RISK("{group} could lose messages: {causes}"),
    LIVENESS_UNKNOWN("the leader has not heard from all brokers yet; try again in a moment"),

    CONTROLLER_PLACE_UNKNOWN(
            "the addresses do not show whether the controllers {servers} run there, so they count as elsewhere"),
    NAME_SERVER_PLACE_UNKNOWN(
            "the addresses do not show whether the name servers {servers} run there, so they count as elsewhere"),
    NOT_RECORDED("until all controllers are upgraded, other drains do not know that {servers} will stop"),
    MASTER_WITHOUT_AGENT("the master of {group} has no agent, so it stays until you switch over with --may-lose"),
    SETTINGS_UNKNOWN("{group} has a broker without the agent, whose minInSyncReplicas is not known");

    private static final Pattern VALUE = Pattern.compile("\\{(\\w+)}");

    private final String template;

    StopReason(String template) {
        this.template = template;
    }

    /** The values {@code drained} and {@code down} name what else counts as stopped, and end the sentence unless they are empty. */
    StopFinding.Builder finding(Map<String, String> values) {
        String text = VALUE.matcher(template)
                .replaceAll(name -> Matcher.quoteReplacement(values.getOrDefault(name.group(1), "")));
        return StopFinding.newBuilder()
                .setCode(name())
                .putAllValues(new TreeMap<>(values))
                .setText(text + stopped("drained", values) + stopped("down", values));
    }

    private static String stopped(String state, Map<String, String> values) {
        String names = values.getOrDefault(state, "");
        return names.isEmpty() ? "" : " (already " + state + ": " + names + ")";
    }
}
