package io.mqcontroller.agent.health.diagnostics;

import io.mqcontroller.shared.config.Secrets;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Removes secrets and messages from a text before it leaves the broker. */
final class Redaction {
    /** How RocketMQ prints a message, and the header of a request, which has a message's properties and a signature. */
    private static final Pattern MESSAGE =
            Pattern.compile("(Message\\{|MessageExt \\[|[bB]ody\"?\\s*[=:]|extFields=).*", Pattern.DOTALL);

    /** It holds only the names of code. Masking those would reveal a password such as "rocketmq". */
    private static final Pattern STACK_FRAME = Pattern.compile("\\s+at [\\w.$/@<>+-]+\\([\\w .:-]*\\)");

    private final List<String> secrets;

    /** @param secrets the values that this broker knows to be secret */
    Redaction(Collection<String> secrets) {
        // The longest first, because one may contain another.
        this.secrets = secrets.stream()
                .filter(secret -> !secret.isBlank())
                .sorted(Comparator.comparingInt(String::length).reversed())
                .toList();
    }

    /** Masks the known secrets. That suffices for a text whose parts the agent has selected. */
    String mask(String text) {
        String masked = text;
        for (String secret : secrets) {
            masked = masked.replace(secret, Secrets.NOT_SHOWN);
        }
        return masked;
    }

    /**
     * Also ends each line where a message or any other secret may begin, such as one that the broker had before its last start. A message
     * may have line breaks, so the rest of its log entry keeps only the stack frames.
     */
    String redact(String text) {
        StringBuilder shown = new StringBuilder();
        boolean inEntry = false;
        boolean inMessage = false;
        for (String line : text.lines().toList()) {
            if (LogFileTail.beginsEntry(line)) {
                inEntry = true;
                inMessage = false;
            }
            if (STACK_FRAME.matcher(line).matches()) {
                shown.append(line).append('\n');
            } else if (!inMessage) {
                Matcher message = MESSAGE.matcher(mask(line));
                inMessage = inEntry && message.find();
                shown.append(Secrets.shownText(message.replaceFirst("$1 " + Secrets.NOT_SHOWN)))
                        .append('\n');
            }
        }
        return shown.toString();
    }
}
