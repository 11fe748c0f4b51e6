package io.mqcontroller.it.docs;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.mqcontroller.it.process.Checkout;
import java.io.IOException;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.nio.file.Files;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Checks that the READMEs quote the measurements in {@code docs/performance.md}: an event's median for RocketMQ, then for the agent. */
class PublishedPausesTest {
    private static final Pattern DECIMAL = Pattern.compile("\\d+\\.\\d+");

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    the master is killed | median pause            | producer's pause when the master is killed        | Master 被杀死时生产者的中断
                    the master is killed | median consumer's pause | push consumer's pause when the master is killed   | Master 被杀死时 Push 消费者的中断
                    the master hangs     | median pause            | producer's pause when the master hangs            | Master 卡死时生产者的中断
                    switchover           | median pause            | producer's pause in a planned switchover          | 计划内切换时生产者的中断
                    a slave hangs        | median pause            | producer's pause when a slave hangs, with all-ack | 使用 all-ack 且 Slave 卡死时生产者的中断
                    """)
    void aRowOfTheReadmeHasTheMeasuredFigures(String event, String column, String english, String chinese)
            throws IOException {
        List<String> table = lines("docs/performance.md").stream()
                .dropWhile(line -> !line.startsWith("| event | system |"))
                .takeWhile(line -> line.startsWith("|"))
                .toList();
        int index = rows(table, "event").get(0).indexOf(column);
        List<String> measured = rows(table, event).stream()
                .map(row -> new BigDecimal(row.get(index)).setScale(1, RoundingMode.HALF_UP))
                .map(BigDecimal::toString)
                .toList();

        assertEquals(2, measured.size());
        assertEquals(measured, figures("README.md", english));
        assertEquals(measured, figures("README.zh-CN.md", chinese));
    }

    private static List<String> figures(String page, String label) throws IOException {
        List<String> row = rows(lines(page), label).get(0);
        return DECIMAL.matcher(String.join(" ", row))
                .results()
                .map(MatchResult::group)
                .toList();
    }

    private static List<String> lines(String page) throws IOException {
        return Files.readAllLines(Checkout.root().resolve(page));
    }

    private static List<List<String>> rows(List<String> lines, String firstCell) {
        return lines.stream()
                .filter(line -> line.startsWith("| " + firstCell + " |"))
                .map(line -> Stream.of(line.substring(1).split("\\|"))
                        .map(String::strip)
                        .toList())
                .toList();
    }
}
