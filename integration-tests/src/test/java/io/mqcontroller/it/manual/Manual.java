package io.mqcontroller.it.manual;

import static io.mqcontroller.it.manual.Site.GROUP;
import static io.mqcontroller.it.manual.Site.WORKSTATION;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mqcontroller.it.process.Checkout;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Hands out the commands of the manual in their order, and records those that were run or exempted. */
public final class Manual {
    private final Site site;
    private final Path checkout;
    private final Set<String> covered = new HashSet<>();

    public Manual(Site site) {
        this(site, Checkout.root());
    }

    /** The manual of another release. */
    Manual(Site site, Path checkout) {
        this.site = site;
        this.checkout = checkout;
    }

    public Site site() {
        return site;
    }

    /** @param link such as {@code install.md#brokers} */
    public Procedure open(String link) {
        int hash = link.indexOf('#');
        covered.add(link);
        return new Procedure(
                link, ManualPage.read(checkout, link.substring(0, hash)).commands(link.substring(hash + 1)));
    }

    /** The procedures and commands of a page that were neither run nor exempted. */
    public List<String> uncovered(String name) {
        ManualPage page = ManualPage.read(checkout, name);
        List<String> all = new ArrayList<>();
        for (String anchor : page.procedures()) {
            String link = name + "#" + anchor;
            List<String> commands = page.commands(anchor);
            all.add(link);
            for (int i = 0; i < commands.size(); i++) {
                all.add(describe(link, commands, i));
            }
        }
        all.removeAll(covered);
        return all;
    }

    private static String describe(String link, List<String> commands, int index) {
        return link + ", command " + (index + 1) + ": " + (index < commands.size() ? commands.get(index) : "none");
    }

    /** Walks through one section. */
    public final class Procedure {
        private final String link;
        private final List<String> commands;
        private final Map<String, String> placeholders = new HashMap<>(Map.of("GROUP", GROUP));
        private int position;

        private Procedure(String link, List<String> commands) {
            this.link = link;
            this.commands = commands;
        }

        /** Sets a placeholder for all commands that run from now on. */
        public Procedure with(String placeholder, String value) {
            placeholders.put(placeholder, value);
            return this;
        }

        /** Returns the next command, which must contain these words. It runs on the workstation unless it is moved. */
        public Command next(String words) {
            String description = describe(link, commands, position);
            assertTrue(
                    position < commands.size() && commands.get(position).contains(words),
                    "expected \"" + words + "\" in " + description);
            String written = commands.get(position++);
            return new Command(site, WORKSTATION, () -> {
                covered.add(description);
                return Pattern.compile("\\b[A-Z_]+\\b")
                        .matcher(written)
                        .replaceAll(word ->
                                Matcher.quoteReplacement(placeholders.getOrDefault(word.group(), word.group())));
            });
        }

        /** Passes over the next command, which another caller runs. */
        public void skip(String words) {
            next(words);
        }

        /** Passes over the next command. The caller's comment says why no test runs it. */
        public void exempt(String words) {
            covered.add(describe(link, commands, position));
            next(words);
        }
    }
}
