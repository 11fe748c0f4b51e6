package io.mqcontroller.server.manual;

import java.util.List;
import java.util.function.UnaryOperator;
import org.commonmark.Extension;
import org.commonmark.ext.gfm.tables.TablesExtension;
import org.commonmark.ext.heading.anchor.HeadingAnchorExtension;
import org.commonmark.node.AbstractVisitor;
import org.commonmark.node.HtmlBlock;
import org.commonmark.node.Image;
import org.commonmark.node.Link;
import org.commonmark.node.Node;
import org.commonmark.node.Text;
import org.commonmark.parser.Parser;
import org.commonmark.renderer.html.HtmlRenderer;

/** Turns a page of the docs into HTML, with links that lead to the pages here. */
final class MarkdownHtml {
    private static final List<Extension> EXTENSIONS =
            List.of(TablesExtension.create(), HeadingAnchorExtension.create());
    private static final Parser PARSER = Parser.builder().extensions(EXTENSIONS).build();
    private static final HtmlRenderer RENDERER =
            HtmlRenderer.builder().extensions(EXTENSIONS).escapeHtml(true).build();

    private MarkdownHtml() {}

    /** @param links turns the target of a link into an address; an empty one leaves only its text */
    static String of(String markdown, UnaryOperator<String> links) {
        Node page = PARSER.parse(markdown);
        page.accept(new AbstractVisitor() {
            @Override
            public void visit(Link link) {
                visitChildren(link);
                link.setDestination(links.apply(link.getDestination()));
                if (link.getDestination().isEmpty()) {
                    leaveText(link);
                }
            }

            // Pictures are not here.
            @Override
            public void visit(Image image) {
                leaveText(image);
            }

            // Comments.
            @Override
            public void visit(HtmlBlock block) {
                block.unlink();
            }
        });
        return RENDERER.render(page);
    }

    static String escaped(String text) {
        return RENDERER.render(new Text(text));
    }

    private static void leaveText(Node node) {
        while (node.getFirstChild() != null) {
            node.insertBefore(node.getFirstChild());
        }
        node.unlink();
    }
}
