package io.mqcontroller.server.console;

import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/** Lists the console's own sentences with their HTTP status. The page translates each by its name and its values. */
@NullMarked
public enum ConsoleMessage {
    SWITCHED_OVER(200, "broker {replica} is now the master, under epoch {epoch}"),
    ELECTED(200, "broker {replica} is now the master, under epoch {epoch}"),
    ALREADY_MASTER(200, "nothing has changed: broker {replica} is the master"),
    DRAINED(
            200,
            "drained replicas: {replicas}; masters that will be switched over: {moving}; masters that stay: {staying}"),
    UNDRAINED(200, "undrained replicas: {replicas}"),
    PAUSED(200, "automatic elections are paused until {until}"),
    RESUMED(200, "automatic elections have resumed"),
    NOT_PAUSED(200, "nothing has changed: there is no such pause"),

    BAD_REQUEST(400, "the request needs {expected}"),
    SIGN_IN_REQUIRED(401, "sign in first, or present a certificate with the reader role (from {host})"),
    SIGN_IN_OR_TRUST_HOST(401, "{detail}; or sign in first, or present a certificate with the reader role"),
    UNTRUSTED_HOST(403, "{detail}"),
    WRONG_PASSWORD(403, "wrong user name or password"),
    READ_ONLY_USER(403, "{user} has read-only permission"),
    READ_ONLY_CONSOLE(403, "this console is read-only: it has neither consolePasswordFile nor a user who can sign in"),
    CROSS_SITE(403, "actions are accepted only from this controller's own console"),
    NO_SUCH_GROUP(404, "there is no such group"),
    WRONG_METHOD(405, "the allowed methods are {allowed}"),
    NOT_JSON(415, "the content type must be application/json"),
    TOO_EARLY(429, "a recent sign-in failed; try again in {seconds} s"),

    REJECTED(409, "{detail}"),
    SWITCHOVER_NO_MASTER(409, "{detail}"),
    SWITCHOVER_UNDER_WAY(409, "{detail}"),
    SWITCHOVER_NOT_IN_SYNC(409, "{detail}"),
    SWITCHOVER_NOT_ELIGIBLE(409, "{detail}"),
    SWITCHOVER_DRAINED(409, "{detail}"),
    SWITCHOVER_LACKS_BACKLOG(409, "{detail}"),
    SWITCHOVER_TOO_FEW_REPLICAS(409, "{detail}"),
    SWITCHOVER_NEEDS_AGENT(409, "{detail}"),
    SWITCHOVER_NOT_CONNECTED(409, "{detail}"),
    SWITCHOVER_TOO_FAR_BEHIND(409, "{detail}"),
    SWITCHOVER_NOT_PREPARED(409, "{detail}"),
    SWITCHOVER_NOT_EQUAL(409, "{detail}"),
    SWITCHOVER_PROMOTION_FAILED(409, "{detail}"),
    SWITCHOVER_OVERTAKEN(409, "{detail}"),
    MASTER_ALIVE(409, "the group has a live master; use a switchover to change it"),
    IS_MASTER(409, "this replica is the master"),
    MAY_NOT_STOP(409, "nothing was drained, because {detail}"),
    NO_SUCCESSOR(409, "no replica elsewhere can take over now"),
    LIVENESS_UNKNOWN(409, "without the leader it is not known which replicas are alive"),

    BUSY(503, "the controller has too many requests; try again"),
    NO_LEADER(503, "the controllers have no leader"),
    LEADER_SILENT(503, "the leader {leader} does not respond to this controller"),
    LEADER_BUSY(503, "the leader {leader} has not accepted the request; try again"),
    LEADER_TOO_OLD(503, "the leader {leader} runs an older release; open its console, or finish the upgrade"),
    OUTCOME_UNKNOWN(504, "the outcome is unknown; check the state before you repeat the action");

    private static final Pattern PLACEHOLDER = Pattern.compile("\\{(\\w+)}");

    private final int status;
    private final String template;

    ConsoleMessage(int status, String template) {
        this.status = status;
        this.template = template;
    }

    /** The leader's rejection of a switchover begins with a stable code, such as {@code NOT_IN_SYNC:}. */
    static ConsoleMessage ofRejection(String text) {
        return Arrays.stream(values())
                .filter(message -> ("SWITCHOVER_" + text).startsWith(message.name() + ":"))
                .findFirst()
                .orElse(REJECTED);
    }

    /** This message as JSON fields. The values need not all appear in the English text. */
    Map<String, Object> fields(Map<String, ?> values) {
        Map<String, String> texts = new TreeMap<>();
        values.forEach((name, value) -> texts.put(name, String.valueOf(value)));
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("code", name());
        fields.put("values", texts);
        fields.put(
                "text",
                PLACEHOLDER
                        .matcher(template)
                        .replaceAll(name -> Matcher.quoteReplacement(texts.getOrDefault(name.group(1), ""))));
        return fields;
    }

    Map<String, Object> fields() {
        return fields(Map.of());
    }

    /** A status from 503 on means that no leader has answered. */
    ApiResponse response(Map<String, ?> values) {
        return ApiResponse.of(status, status < 503, fields(values));
    }

    ApiResponse response() {
        return response(Map.of());
    }
}
