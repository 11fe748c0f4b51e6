package io.mqcontroller.benchmark.compare;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.Map;
import org.junit.jupiter.api.Test;

class DisruptionTableTest {

    private static final Column APACHE = new Column(ComparedSystem.APACHE, ComparedSize.NEW);
    private static final Column DLEDGER = new Column(ComparedSystem.DLEDGER, ComparedSize.NEW);

    @Test
    void showsMediansWorstRunsAndMissingRuns() {
        DisruptionTable table = new DisruptionTable(3);
        table.add(APACHE, ComparedEvent.SWITCHOVER, new Disruption(900, 30, Map.of("a", 1L)));
        table.add(APACHE, ComparedEvent.SWITCHOVER, new Disruption(100, 30, Map.of("a", 3L, "b", 4L)));
        table.add(APACHE, ComparedEvent.SWITCHOVER, new Disruption(200, 30, Map.of()));
        table.add(DLEDGER, ComparedEvent.SLAVE_HANGS, new Disruption(70, 30, Map.of()));
        table.addFigure(APACHE, "start, s", 3);
        table.addFigure(APACHE, "start, s", 4);
        table.remark(DLEDGER, "incomplete");

        assertEquals(
                """
                | pause, consumer's delay, failed sends (median of 3) | Apache's controller | DLedger mode |
                | --- | ---: | ---: |
                | a slave hangs | not run | 0.07 s, 0.03 s, 0 (1 of 3 runs) |
                | switchover | 0.20 s, 0.03 s, 1 | not run |

                | pause, consumer's delay, failed sends (worst of 3) | Apache's controller | DLedger mode |
                | --- | ---: | ---: |
                | a slave hangs | not run | 0.07 s, 0.03 s, 0 (1 of 3 runs) |
                | switchover | 0.90 s, 0.03 s, 7 | not run |

                | median | Apache's controller | DLedger mode |
                | --- | ---: | ---: |
                | start, s | 3.50 | not run |

                - DLedger mode: incomplete
                """,
                table.markdown());
    }
}
