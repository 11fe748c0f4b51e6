package io.mqcontroller.controller.history;

import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Lists the requests of operators. The name in lower case is a stable code, in the value {@code action} of the request's event. */
public enum OperatorAction {
    ELECT("elect {replica}", "elect the best replica"),
    SWITCHOVER("switch over to {replica}"),
    DRAIN("drain replica {replica}", "drain machine {machine}"),
    UNDRAIN("undrain replica {replica}", "undrain machine {machine}"),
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

    private final String template;
    private final String otherwise;

    OperatorAction(String template) {
        this(template, template);
    }

    /** @param otherwise the template if a value of the first is empty */
    OperatorAction(String template, String otherwise) {
        this.template = template;
        this.otherwise = otherwise;
    }

    String text(Map<String, String> values) {
        boolean complete = VALUE.matcher(template)
                .results()
                .noneMatch(name -> values.getOrDefault(name.group(1), "").isEmpty());
        return VALUE.matcher(complete ? template : otherwise)
                .replaceAll(name -> Matcher.quoteReplacement(values.getOrDefault(name.group(1), "")));
    }
}
