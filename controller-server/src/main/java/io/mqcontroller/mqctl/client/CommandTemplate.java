package io.mqcontroller.mqctl.client;

import io.mqcontroller.wire.client.CallException;
import io.mqcontroller.wire.client.ExitCode;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Splits the operator's command into words and fills in its placeholders. Quotes group words; nothing else of a shell applies. */
public final class CommandTemplate {
    private static final Pattern PLACEHOLDER = Pattern.compile("(?<![${])\\{([a-z]*)}");
    /** Brokers choose their own names, and ssh hands its arguments to a remote shell or takes them for options. */
    private static final Pattern SAFE = Pattern.compile("[\\w:][\\w.:%-]*");

    private final List<String> words = new ArrayList<>();

    public CommandTemplate(String text) throws CallException {
        StringBuilder word = new StringBuilder();
        boolean inWord = false;
        char quote = 0;
        for (int i = 0; i <= text.length(); i++) {
            char c = i < text.length() ? text.charAt(i) : ' ';
            if (quote == 0 && Character.isWhitespace(c)) {
                if (inWord) {
                    words.add(word.toString());
                }
                word.setLength(0);
                inWord = false;
                continue;
            }
            inWord = true;
            if (c == quote) {
                quote = 0;
            } else if (quote == 0 && (c == '"' || c == '\'')) {
                quote = c;
            } else if (quote == 0 && "&|;<>".indexOf(c) >= 0) {
                throw new CallException(
                        ExitCode.USAGE,
                        "--exec runs without a shell; quote the argument that contains " + c + ", or use a script");
            } else {
                word.append(c);
            }
        }
        if (quote != 0 || words.isEmpty()) {
            throw new CallException(
                    ExitCode.USAGE, quote != 0 ? "--exec has an unclosed quote" : "--exec names no program");
        }
    }

    /** Whether the command addresses one process rather than a whole machine. */
    public boolean namesOneProcess() {
        return words.stream()
                .flatMap(word -> PLACEHOLDER.matcher(word).results())
                .anyMatch(match -> !nameOf(match).equals("host"));
    }

    private static String nameOf(MatchResult match) {
        return match.group(1).isEmpty() ? "host" : match.group(1);
    }

    public List<String> expand(Map<String, String> values) throws CallException {
        List<String> command = new ArrayList<>();
        for (String word : words) {
            StringBuilder expanded = new StringBuilder();
            Matcher match = PLACEHOLDER.matcher(word);
            while (match.find()) {
                String value = values.get(nameOf(match));
                if (value == null) {
                    throw new CallException(
                            ExitCode.USAGE,
                            "unknown placeholder " + match.group() + " in --exec; expected one of "
                                    + new TreeSet<>(values.keySet()));
                } else if (!SAFE.matcher(value).matches()) {
                    throw new CallException(
                            ExitCode.PRECONDITION,
                            "the " + nameOf(match) + " \"" + value
                                    + "\" is not safe in a command; run it for that process by hand");
                }
                match.appendReplacement(expanded, value);
            }
            command.add(match.appendTail(expanded).toString());
        }
        return command;
    }
}
