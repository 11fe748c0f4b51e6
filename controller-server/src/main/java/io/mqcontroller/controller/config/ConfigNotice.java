package io.mqcontroller.controller.config;

import static io.mqcontroller.shared.log.Quoted.quoted;

import org.jspecify.annotations.NullMarked;
import org.slf4j.Logger;

/**
 * Describes a part of the configuration that is ignored or doubtful, but is no error.
 *
 * @param event the log message, {@code event=NAME}
 * @param field the name under which the subject is logged
 */
@NullMarked
public record ConfigNotice(String event, String field, Object subject, String cause) {
    public void logTo(Logger log) {
        log.atInfo()
                .addKeyValue(field, subject)
                .addKeyValue("cause", quoted(cause))
                .log(event);
    }

    /** The notice without the event's name. */
    public String details() {
        return field + "=" + subject + " cause=" + quoted(cause);
    }

    @Override
    public String toString() {
        return event + " " + details();
    }
}
