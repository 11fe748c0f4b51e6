package io.mqcontroller.mqctl;

import java.util.List;
import java.util.Map;
import picocli.CommandLine;
import picocli.CommandLine.UnmatchedArgumentException;

/** Says which word of a command line is unknown, and which one is probably meant. */
final class UnknownWord {
    /** Words that other tools use for a command, and that no similarity of spelling would find. */
    private static final Map<String, String> SYNONYMS = Map.of(
            "group remove",
            "clean --all",
            "group delete",
            "clean --all",
            "group lost",
            "truncated",
            "group failover",
            "elect",
            "mqctl restart",
            "roll");

    private UnknownWord() {}

    static String message(UnmatchedArgumentException wrong) {
        String word = wrong.getUnmatched().isEmpty() ? "" : wrong.getUnmatched().get(0);
        CommandLine command = wrong.getCommandLine();
        boolean option = word.startsWith("-");
        if (word.isEmpty() || !option && command.getSubcommands().isEmpty()) {
            return wrong.getMessage();
        }
        String synonym = SYNONYMS.get(command.getCommandName() + " " + word);
        List<String> similar = synonym == null ? wrong.getSuggestions() : List.of(synonym);
        return "unknown " + (option ? "option" : "command") + " \"" + word + "\""
                + (similar.isEmpty() ? "" : "; did you mean " + similar.get(0) + "?");
    }
}
