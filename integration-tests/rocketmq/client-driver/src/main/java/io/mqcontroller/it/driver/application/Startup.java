package io.mqcontroller.it.driver.application;

import io.mqcontroller.it.driver.report.CommandReport;

/** Repeats a step of the startup: routes appear with a delay, and a cold JVM can exceed RocketMQ's timeouts. */
final class Startup {
    private static final int ATTEMPTS = 60;

    /** A step that can be repeated after a failure. */
    interface Step {
        void run() throws Exception;
    }

    private Startup() {}

    static void retry(Step step) throws Exception {
        for (int attempt = 1; ; attempt++) {
            try {
                step.run();
                return;
            } catch (Exception e) {
                if (attempt == ATTEMPTS) {
                    throw e;
                }
                CommandReport.line("RETRY " + e);
                Thread.sleep(1_000);
            }
        }
    }
}
