package io.mqcontroller.agent.runtime;

import io.mqcontroller.agent.jobs.JobKind;
import io.mqcontroller.agent.jobs.TaskQueue;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/**
 * Runs an operator's program at each change of the broker's role, one after the other and beside everything else: no switch waits for
 * it. No shell reads its arguments.
 */
public final class RoleChangeCommand implements AutoCloseable {
    private static final int MAX_WAITING = 100;

    private final List<String> command;
    private final Consumer<String> complaints;
    private final TaskQueue runs = new TaskQueue(JobKind.ROLE_CHANGE_COMMAND, MAX_WAITING);

    /**
     * What the program is told, in this order.
     *
     * @param role master, slave or none
     * @param masterAddress of the master that it follows or is; empty if it is neither
     */
    public record Change(String role, String brokerName, int masterEpoch, String address, String masterAddress) {
        List<String> arguments() {
            return List.of(role, brokerName, Integer.toString(masterEpoch), address, masterAddress);
        }
    }

    /** @param command the program with its first arguments; empty: there is none */
    RoleChangeCommand(List<String> command, Consumer<String> complaints) {
        this.command = command;
        this.complaints = complaints;
    }

    void tell(Change change) {
        if (!command.isEmpty()) {
            runs.replaceOldestIfFull(() -> run(command, change, complaints));
        }
    }

    /** Runs the program. What it prints goes where this process prints. */
    public static void run(List<String> command, Change change, Consumer<String> complaints) {
        List<String> whole = new ArrayList<>(command);
        whole.addAll(change.arguments());
        OutsideCommand.run("roleChangeCommand", whole, complaints);
    }

    /** Runs what waits, and takes nothing more. */
    @Override
    public void close() {
        runs.shutdown();
    }
}
