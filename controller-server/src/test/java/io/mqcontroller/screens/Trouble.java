package io.mqcontroller.screens;

import java.util.List;
import java.util.function.Consumer;

/** Starts a group, and brings it into one state. Each is named after the problem that it causes, and the mildest comes first. */
enum Trouble {
    NONE(group -> group.agents(3, 2)),
    NONE_WITHOUT_AGENTS(group -> group.unmodifiedBrokers(2)),
    CHECK_FAILED(ofMaster("status { health { failed_checks { address: 'names:9876' reason: 'refused' } } }")),
    REPLICA_UNFIT(group -> ScriptedGroup.report(
            group.agents(3, 1).anySlave(), "unfit: 'its queues lag' unfit_code: UNFIT_STATE_INCOMPLETE")),
    REPLICA_NOT_IN_SYNC(group -> group.evict(List.of(group.agents(3, 1).anySlave()))),
    REPLICA_DEAD(group -> group.agents(3, 1).failOver()),
    REPLICA_DEAD_WITHOUT_AGENTS(
            group -> group.killAndEvict(group.unmodifiedBrokers(3).anySlave())),
    TOO_FEW_AFTER_FAILOVER(group -> group.killAndEvict(group.agents(3, 2).anySlave())),
    ONE_REPLICA(group -> group.agents(1, 1)),
    ELECTIONS_PAUSED(group -> group.agents(3, 2).pauseElections()),
    IDENTITY_CONFLICT(group -> group.agents(3, 2).copySlave()),
    NO_OTHER_IN_SYNC(group -> group.killAndEvict(group.agents(2, 1).anySlave())),
    DISK_NEARLY_FULL(ofMaster("status { disk_nearly_full: true }")),
    LOG_DAMAGED(
            group -> ScriptedGroup.report(
                    group.agents(3, 1).anySlave(),
                    "status { log_comparison { state: LOG_DAMAGED differences: 1 difference_ms_ago: 1 damage: 'a flipped bit' } }")),
    FIRST_ELECTION_WAITS(ScriptedGroup::learner),
    MESSAGES_DROPPED(ofMaster("status { health { dropped { count: 3 last: 'a timed message' } } }")),
    MESSAGES_LOST(group -> group.agents(3, 2).loseMessages()),
    MESSAGES_DELETED(ofMaster("status { health { dropped { count: 3 last: 'a file' unconsumed: '3 of billing' } } }")),
    DELIVERIES_OVERDUE(ofMaster("status { health { deliveries_overdue: true overdue { timed_ms: 45000 } } }")),
    PULLS_FAIL(ofMaster("status { health { pulls_fail: true pull_failure: 'busy' recent_pulls { rejected: 50 } } }")),
    NO_ROUTE(
            ofMaster("status { health { no_route: true failed_checks { address: 'names:9876' reason: 'refused' } } }")),
    SENDS_FAIL(ofMaster("status { health { sends_fail: true send_failure: 'busy' recent_sends { rejected: 50 } } }")),
    MASTER_READ_ONLY(ofMaster("status { health { read_only: true } }")),
    TOO_FEW_IN_SYNC(group -> group.evict(group.agents(3, 2).slaves())),
    STORE_REJECTS_WRITES(ofMaster("status { store_rejection: 'the disk is full' }")),
    MASTER_NOT_CONFIRMED(ofMaster("known { writes_blocked: true }")),
    FAILOVER_PAUSED(group -> {
        group.agents(3, 2).pauseElections();
        group.master().kill();
    }),
    NO_MASTER(group -> {
        group.killAndEvict(group.agents(2, 1).anySlave());
        group.master().kill();
        group.master = 0;
    });

    private final Consumer<ScriptedGroup> script;

    Trouble(Consumer<ScriptedGroup> script) {
        this.script = script;
    }

    private static Consumer<ScriptedGroup> ofMaster(String report) {
        return group -> group.agents(3, 2).masterReports(report);
    }

    void cause(ScriptedGroup group) {
        script.accept(group);
        String problem = name().replace("_WITHOUT_AGENTS", "");
        if (!problem.equals("NONE")) {
            group.problems.add(problem);
        }
    }
}
