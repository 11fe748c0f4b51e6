package io.mqcontroller.mqctl.report;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests that tables fit the terminal. */
class TableTextTest {
    private static final Report WIDE = new Report("Test")
            .table(new Table("ID", "WHAT", "END")
                    .row(1, "it has never had a master, and of its replicas none is alive", "x")
                    .row(2, "-", "y"));

    private static String atWidth(int width) {
        return new Renderer(Format.table, false, width, false).render(WIDE);
    }

    @Test
    void theWidestColumnGoesOnInTheNextLine() {
        assertEquals("""
                ID  WHAT                       END
                1   it has never had a         x
                    master, and of its
                    replicas none is alive
                2   -                          y
                """, atWidth(34));
    }

    @Test
    void nothingIsLostHoweverNarrowItIs() {
        assertTrue(atWidth(10).replaceAll("\\s+", " ").contains("master, and of its"), atWidth(10));
        assertEquals(3, atWidth(Integer.MAX_VALUE).lines().count());
        assertEquals(List.of("abcd", "ef g"), TableText.wrapped("abcdef g", 4));
    }

    @Test
    void linesGoOnUnderTheirBeginning() {
        Report report = new Report("Test").line("  one two three");
        assertEquals("  one two\n  three\n", new Renderer(Format.table, false, 10, false).render(report));
    }

    @Test
    void scriptsSeeTheColumnsOfAlwaysAndTheirNamesIfTheyWant() {
        Report report = new Report("Test")
                .table(new Table("ID", "PROBLEM").showToPeopleIfUsed("PROBLEM").row(1, "dead"));
        assertEquals("1\n", new Renderer(Format.plain, false).render(report));
        assertEquals("ID\n1\n", new Renderer(Format.plain, false, 80, true).render(report));
        assertTrue(new Renderer(Format.table, false).render(report).contains("dead"));
    }

    @Test
    void theSizeOfTheTerminalIsRead() {
        assertEquals(new TerminalSize(24, 80), TerminalSize.parse("24 80"));
        assertEquals(TerminalSize.UNLIMITED, TerminalSize.parse("0 0"));
        assertEquals(TerminalSize.UNLIMITED, TerminalSize.parse(""));
    }
}
