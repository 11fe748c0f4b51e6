package io.mqcontroller.it.manual;

import io.mqcontroller.it.process.Checkout;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
import org.commonmark.node.AbstractVisitor;
import org.commonmark.node.Code;
import org.commonmark.node.FencedCodeBlock;
import org.commonmark.node.Heading;
import org.commonmark.node.Link;
import org.commonmark.node.OrderedList;
import org.commonmark.parser.Parser;
import org.commonmark.renderer.text.TextContentRenderer;

/** Reads the commands of a page, by the anchor of their section. A code block counts as one command. */
public final class ManualPage {
    /** Tells a command from a key or an output. A program's name alone only mentions it, except for the install script's path. */
    private static final Pattern INLINE_COMMAND = Pattern.compile(
            "([A-Z_]+=\\S+ )*(mq\\w+|\\w+ctl|\\S*/\\S+|ansible-playbook|apt|cat|cd|ch(mod|own)|cp|curl|echo|export|grep|install|java|kill"
                    + "|ln|mkdir|mv|rm|runuser|scp|sed|s?sh|sudo|tar|useradd) .+|\\S+/install");

    private final Map<String, List<String>> procedures = new LinkedHashMap<>();

    ManualPage(String markdown) {
        Parser.builder().build().parse(markdown).accept(new SectionVisitor());
    }

    /** @param name below {@code docs}, such as {@code install.md} */
    public static ManualPage read(String name) {
        return read(Checkout.root(), name);
    }

    static ManualPage read(Path checkout, String name) {
        try {
            return new ManualPage(Files.readString(checkout.resolve("docs").resolve(name)));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The anchors of the sections that have a command or numbered steps. */
    public List<String> procedures() {
        return List.copyOf(procedures.keySet());
    }

    /** The commands from a heading to the next one of any level, in the page's order. */
    public List<String> commands(String anchor) {
        return List.copyOf(Objects.requireNonNull(
                procedures.get(anchor), () -> "no procedure #" + anchor + " among " + procedures()));
    }

    private final class SectionVisitor extends AbstractVisitor {
        private String anchor = "";

        @Override
        public void visit(Heading heading) {
            String title = TextContentRenderer.builder().build().render(heading);
            anchor = title.toLowerCase(Locale.ROOT).replaceAll("[^\\w -]", "").replace(' ', '-');
        }

        @Override
        public void visit(OrderedList steps) {
            procedures.putIfAbsent(anchor, new ArrayList<>());
            visitChildren(steps);
        }

        @Override
        public void visit(FencedCodeBlock block) {
            add(block.getLiteral().strip());
        }

        @Override
        public void visit(Code code) {
            if (!(code.getParent() instanceof Link)
                    && INLINE_COMMAND.matcher(code.getLiteral()).matches()) {
                add(code.getLiteral());
            }
        }

        private void add(String command) {
            procedures.computeIfAbsent(anchor, key -> new ArrayList<>()).add(command);
        }
    }
}
