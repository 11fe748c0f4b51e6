package io.mqcontroller.agent.log.comparison.decide;

import io.mqcontroller.proto.controller.LogComparison;
import io.mqcontroller.proto.controller.LogState;

/** Counts the differences that were found and repaired in a replica's log since its agent started. */
public final class LogCondition {
    private long differences;
    private long repairedBytes;
    private long lastFoundMs = Long.MIN_VALUE;
    private String damage = "";
    private boolean damaged;
    private boolean alone = true;

    /** @param found whether there is a master's log to compare with */
    public void comparesWithMaster(boolean found) {
        alone = !found;
    }

    /** The log holds wrong bytes, or lacks some. */
    public void onDamaged(int places, String what, long nowMs) {
        differences += places;
        lastFoundMs = nowMs;
        damage = what;
        damaged = true;
    }

    /** The log is still damaged, for this reason. */
    public void onUnrepaired(String what) {
        damage = what;
    }

    public void onRepaired(long bytes, String what) {
        repairedBytes += bytes;
        damage = what;
        damaged = false;
    }

    public boolean isDamaged() {
        return damaged;
    }

    /** The damage that was found last; or "". */
    public String damage() {
        return damage;
    }

    public LogComparison report(ComparisonPlan plan, long nowMs) {
        LogComparison.Builder report = LogComparison.newBuilder()
                .setState(damaged ? LogState.LOG_DAMAGED : alone ? LogState.LOG_ALONE : LogState.LOG_COMPARED)
                .setTotalBytes(plan.totalBytes())
                .setComparedBytes(plan.comparedBytes())
                .setDifferences(differences)
                .setRepairedBytes(repairedBytes)
                .setDamage(damage)
                .setOrder(plan.orderDone());
        plan.wholePassMsAgo(nowMs).ifPresent(report::setWholePassMsAgo);
        if (lastFoundMs != Long.MIN_VALUE) {
            report.setDifferenceMsAgo(nowMs - lastFoundMs);
        }
        return report.build();
    }
}
