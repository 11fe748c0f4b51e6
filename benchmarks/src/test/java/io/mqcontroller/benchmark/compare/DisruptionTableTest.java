package io.mqcontroller.benchmark.compare;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mqcontroller.it.recovery.CpuUsage;
import io.mqcontroller.it.recovery.Disruption;
import java.util.Map;
import org.junit.jupiter.api.Test;

class DisruptionTableTest {

    private static final Column APACHE = new Column(ComparedSystem.APACHE, ComparedSize.NEW, 20, "5.5.1");
    private static final Column DLEDGER = new Column(ComparedSystem.DLEDGER, ComparedSize.NEW, 20, "5.5.1");

    @Test
    void showsMediansWorstRunsAndMissingRuns() {
        DisruptionTable table = new DisruptionTable();
        table.add(run(APACHE, ComparedEvent.SWITCHOVER, true, 900, Map.of("a", 1L)));
        table.add(run(APACHE, ComparedEvent.SWITCHOVER, false, 100, Map.of("a", 3L, "b", 4L)));
        table.add(run(APACHE, ComparedEvent.SWITCHOVER, true, 200, Map.of()));
        table.add(run(DLEDGER, ComparedEvent.SLAVE_HANGS, true, 70, Map.of()));
        table.addFigure(APACHE, "start, s", 3);
        table.addFigure(APACHE, "start, s", 4);
        table.remark(DLEDGER, "incomplete");

        assertEquals("""
                | event | cluster | runs | median pause | worst pause | median recovery | worst recovery | median delay | worst delay | failed sends |
                | --- | --- | ---: | ---: | ---: | ---: | ---: | ---: | ---: | ---: |
                | switchover | Apache's controller, 20 sends/s, client 5.5.1 | 3 | 0.20 | 0.90 | 1.50 | >60.00 | 0.03 | 0.03 | 8 |
                | a slave hangs | DLedger mode, 20 sends/s, client 5.5.1 | 1 | 0.07 | 0.07 | 1.50 | 1.50 | 0.03 | 0.03 | 0 |

                | event | cluster | runs | last failure | sends not made | most connections opened | most closed | silent seconds | CPU before | compilers before | requirement |
                | --- | --- | ---: | ---: | ---: | ---: | ---: | ---: | ---: | ---: | ---: |
                | switchover | Apache's controller, 20 sends/s, client 5.5.1 | 3 | 1.20 | 15 | 2 | 1 | 0 | 60% | 5% | violated in 2 |
                | a slave hangs | DLedger mode, 20 sends/s, client 5.5.1 | 1 | none | 5 | 2 | 1 | 0 | 60% | 5% | none |

                | median | Apache's controller, 20 sends/s, client 5.5.1 | DLedger mode, 20 sends/s, client 5.5.1 |
                | --- | ---: | ---: |
                | start, s | 3.50 | not run |

                - DLedger mode, 20 sends/s, client 5.5.1: incomplete
                """, table.markdown());
    }

    @Test
    void dividesOurPausesByThoseOfTheSameRoundsAndLoad() {
        Column ours = new Column(ComparedSystem.OURS, ComparedSize.NEW, 20, "5.5.1");
        DisruptionTable table = new DisruptionTable();
        addRounds(table, ours, ComparedEvent.MASTER_KILLED, 100, 300, 9_000);
        addRounds(table, APACHE, ComparedEvent.MASTER_KILLED, 400, 600);
        addRounds(
                table,
                new Column(ComparedSystem.APACHE, ComparedSize.NEW, 300, "5.5.1"),
                ComparedEvent.MASTER_KILLED,
                1);
        addRounds(table, ours, ComparedEvent.NEW_SUCCESSOR, 150);
        table.addStep(ours, ComparedEvent.MASTER_KILLED, PauseStep.ELECTION, 10);
        table.addStep(ours, ComparedEvent.MASTER_KILLED, PauseStep.ELECTION, 20);
        table.addFigure(ours, "system calls/s", Double.NaN);

        String markdown = table.markdown();
        assertTrue(markdown.contains("""
                | --- | --- | --- | ---: | ---: | ---: |
                | the master is killed | %1$s | Apache's controller | 0.40 | 0.25 | 0.50 |
                | the master is killed, and its successor is new | %1$s | the master is killed | 1.50 | 1.50 | 1.50 |

                """.formatted(ours.title())), markdown);
        assertTrue(markdown.contains(ours.title() + " | 3 | – | 15 | – | – | – |"), markdown);
        assertTrue(markdown.contains("| system calls/s | unknown | not run |"), markdown);
    }

    private static void addRounds(DisruptionTable table, Column column, ComparedEvent event, long... pausesMs) {
        for (int round = 0; round < pausesMs.length; round++) {
            DisruptionTable.Run run = run(column, event, true, pausesMs[round], Map.of());
            table.add(new DisruptionTable.Run(column, event, round, run.before(), run.disruption()));
        }
    }

    private static DisruptionTable.Run run(
            Column column, ComparedEvent event, boolean recovered, long pauseMs, Map<String, Long> failures) {
        return new DisruptionTable.Run(
                column,
                event,
                0,
                new CpuUsage(60, 5),
                new Disruption(recovered, pauseMs, recovered ? 1_500 : 60_000, 1_200, failures, 5, 2, 1, 0, 30));
    }
}
