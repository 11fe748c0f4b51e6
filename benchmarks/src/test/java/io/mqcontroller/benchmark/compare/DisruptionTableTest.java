package io.mqcontroller.benchmark.compare;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.Map;
import org.junit.jupiter.api.Test;

class DisruptionTableTest {

    private static final Column APACHE = new Column(ComparedSystem.APACHE, ComparedSize.NEW, 20);
    private static final Column DLEDGER = new Column(ComparedSystem.DLEDGER, ComparedSize.NEW, 20);

    @Test
    void showsMediansWorstRunsAndMissingRuns() {
        DisruptionTable table = new DisruptionTable();
        table.add(APACHE, ComparedEvent.SWITCHOVER, new Disruption(900, 30, Map.of("a", 1L)));
        table.add(APACHE, ComparedEvent.SWITCHOVER, new Disruption(100, 30, Map.of("a", 3L, "b", 4L)));
        table.add(APACHE, ComparedEvent.SWITCHOVER, new Disruption(200, 30, Map.of()));
        table.add(DLEDGER, ComparedEvent.SLAVE_HANGS, new Disruption(70, 30, Map.of()));
        table.addFigure(APACHE, "start, s", 3);
        table.addFigure(APACHE, "start, s", 4);
        table.remark(DLEDGER, "incomplete");

        assertEquals(
                """
                | cluster | event | runs | median pause | worst pause | median delay | worst delay | failed sends in all runs |
                | --- | --- | ---: | ---: | ---: | ---: | ---: | ---: |
                | Apache's controller, 20 sends/s | switchover | 3 | 0.20 s | 0.90 s | 0.03 s | 0.03 s | 8 |
                | DLedger mode, 20 sends/s | a slave hangs | 1 | 0.07 s | 0.07 s | 0.03 s | 0.03 s | 0 |

                | median | Apache's controller, 20 sends/s | DLedger mode, 20 sends/s |
                | --- | ---: | ---: |
                | start, s | 3.50 | not run |

                - DLedger mode, 20 sends/s: incomplete
                """,
                table.markdown());
    }
}
