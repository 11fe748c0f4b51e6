package io.mqcontroller.it.manual;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.mqcontroller.it.manual.Manual.Procedure;
import io.mqcontroller.it.process.Checkout;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Walks through the {@link ProcedureChains} without machines, so that a page cannot gain an untested command unnoticed. */
class ManualCoverageTest {
    private final DryRun dryRun = new DryRun();
    private final Manual manual = new Manual(dryRun);

    @Test
    void eachProcedureAndCommandIsRunOrExempted() {
        ProcedureChains chains = new ProcedureChains(manual, dryRun);
        chains.upgradeAndMaintain();
        chains.rollBackAndMigrate();
        Playbook playbook = new Playbook(manual);
        playbook.install(Checkout.root());
        playbook.upgrade();
        playbook.replaceThirdMachine("");
        playbook.removeOperator();
        playbook.restore();
        // A recovery from an operator's error. MessageLossIT runs both commands.
        Procedure emptyMaster = manual.open("migration.md#if-the-commit-logs-are-not-aligned");
        emptyMaster.exempt("--unclean");
        emptyMaster.exempt("resend");

        // AclMigrationIT follows this procedure with brokers of 4.9.7.
        Procedure acl = manual.open("migration.md#from-acl-10");
        List.of("plain_acl.yml", "migrateAuthFromV1Enabled", "upgrade check", "listUser")
                .forEach(acl::exempt);

        for (String page : List.of("install.md", "operations.md", "migration.md")) {
            assertEquals(List.of(), manual.uncovered(page));
        }
    }

    @Test
    void aCommandCountsOnlyWhenItRunsAndOnlyInItsPlace() {
        Procedure steps = manual.open("install.md#brokers");
        int uncovered = manual.uncovered("install.md").size();

        assertThrows(AssertionError.class, () -> steps.next("describe"));
        Command copy = steps.next("scp");
        assertEquals(uncovered, manual.uncovered("install.md").size());
        copy.run();
        assertEquals(uncovered - 1, manual.uncovered("install.md").size());
    }

    private static final class DryRun implements Site, Application {
        @Override
        public String run(String machine, String script, String expected) {
            return "";
        }

        @Override
        public String await(String machine, String script, String expected) {
            return "";
        }

        @Override
        public void start(String jvmOptions) {}

        @Override
        public void during(String name, Runnable procedure) {
            procedure.run();
        }

        @Override
        public void finish() {}

        @Override
        public void assertStoredBefore(String procedure) {}
    }
}
