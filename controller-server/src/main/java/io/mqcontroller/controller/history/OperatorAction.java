package io.mqcontroller.controller.history;

import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Lists the requests of operators. The name in lower case is a stable code, in the value {@code action} of the request's event. */
public enum OperatorAction {
    ELECT("elect {replica}", "elect the best replica"),
    SWITCHOVER("switch over to {replica}"),
    DRAIN("drain replica {replica}", "drain machine {machine}", "drain controller {controller}"),
    DRAIN_WITH_DOWNTIME(
            "drain replica {replica}, allowing downtime",
            "drain machine {machine}, allowing downtime",
            "drain controller {controller}, allowing downtime"),
    UNDRAIN("undrain replica {replica}", "undrain machine {machine}", "undrain controller {controller}"),
    REMOVE("remove replicas [{replicas}]", "remove the whole group"),
    PAUSE("pause elections"),
    RESUME("resume elections"),
    ADMIT("admit host {host}"),
    DISMISS("dismiss loss {loss} of replica {replica}"),
    ADD_GROUP("add the group"),
    RETIRE_GROUP("retire the group"),
    CANCEL_RETIREMENT("cancel the retirement"),
    REBUILD_REPLICA("rebuild a stopped replica"),
    ADD_CONTROLLER("add controller {id} at {address}"),
    PROMOTE_CONTROLLER("promote controller {id}"),
    REMOVE_CONTROLLER("remove controller {id}"),
    REPLACE_CONTROLLER("replace controller {id} by {learner}"),
    TRANSFER_LEADERSHIP("transfer leadership to {id}", "transfer leadership"),
    SET_LOG_LEVEL("set log level of {logger} to {level}", "set log level of all to {level}");

    private static final Pattern VALUE = Pattern.compile("\\{(\\w+)}");

    @SuppressWarnings("ImmutableEnumChecker") // List.of is immutable.
    private final List<String> templates;

    /** @param templates the first one that has all its values is used, or else the last */
    OperatorAction(String... templates) {
        this.templates = List.of(templates);
    }

    String text(Map<String, String> values) {
        String chosen = templates.stream()
                .filter(template -> VALUE.matcher(template)
                        .results()
                        .noneMatch(
                                name -> values.getOrDefault(name.group(1), "").isEmpty()))
                .findFirst()
                .orElse(templates.getLast());
        return VALUE.matcher(chosen)
                .replaceAll(name -> Matcher.quoteReplacement(values.getOrDefault(name.group(1), "")));
    }
}
