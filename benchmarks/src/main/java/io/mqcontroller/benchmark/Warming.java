package io.mqcontroller.benchmark;

import io.mqcontroller.it.controller.ControllerKind;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * How soon controllers that have just started are as quick as they get: 64 callers change SyncStateSets from the first
 * moment on, and the cost of a change is taken every two seconds. The callers are warm by then, as brokers are when a controller
 * restarts: else they would need the processors as much.
 */
final class Warming {
    private static final int CALLERS = 64;
    private static final double WINDOW_S = 2;
    private static final int WINDOWS = 20;
    private static final double CALLERS_WARM_UP_S = 30;
    /** In the windows that end 10 s and 40 s after the beginning. */
    private static final Set<Integer> SHOWN = Set.of(1, 5, WINDOWS);

    private Warming() {}

    static void measure(ControllerKind kind, Map<String, String> configuration, Measurements measurements)
            throws Exception {
        try (Target others = Target.start(kind, configuration);
                BrokerCalls calls = new BrokerCalls(others.leader())) {
            ControllerLoad load = new ControllerLoad(others, calls, measurements, CALLERS_WARM_UP_S);
            load.registerOwned();
            load.change(CALLERS);
        }
        try (Target target = Target.start(kind, configuration);
                BrokerCalls calls = new BrokerCalls(target.leader())) {
            ControllerLoad load = new ControllerLoad(target, calls, measurements, WINDOW_S);
            load.registerOwned();
            for (int window : IntStream.rangeClosed(1, WINDOWS).toArray()) {
                Callers.Result changes = load.change(CALLERS);
                int from = (int) ((window - 1) * WINDOW_S);
                int to = (int) (window * WINDOW_S);
                System.err.printf(
                        "%s %d to %d s after the start: %.0f changes/s, %.3f CPU ms each%n",
                        kind, from, to, changes.perSecond(), changes.cpuMsPerOp());
                if (SHOWN.contains(window)) {
                    String when = ", " + from + " to " + to + " s after a start";
                    measurements.add("SyncStateSet changes/s" + when, true, kind, changes.perSecond());
                    measurements.add("SyncStateSet change, CPU ms" + when, false, kind, changes.cpuMsPerOp());
                }
            }
        }
    }
}
