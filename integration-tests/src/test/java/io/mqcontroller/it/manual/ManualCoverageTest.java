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
        MachineStages stages = new MachineStages(manual, dryRun);
        stages.install();
        stages.rebootEachMachine();
        stages.changeSettings();
        stages.replaceLostMachine();
        Playbook playbook = new Playbook(manual);
        playbook.install(Checkout.root());
        playbook.upgrade();
        playbook.replaceThirdMachine("");
        playbook.renewCertificates();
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

        exemptChangesOfGroups();
        exemptDisasterRecovery();

        for (String page : List.of("install.md", "operations.md", "migration.md")) {
            assertEquals(List.of(), manual.uncovered(page));
        }

        // A sample of a file, and a sentence that says what the script checks.
        exempt("install-variants.md#the-list-of-machines", "broker-dir");
        exempt("install-variants.md#the-install-script", "--check");
        // The machines have no Docker.
        List<String> variants = manual.uncovered("install-variants.md").stream()
                .filter(entry -> !entry.matches("(?s)[^#]*#(the-image|the-broker-image|docker-compose)(,.*)?"))
                .toList();
        assertEquals(List.of(), variants);
    }

    @Test
    void aCommandCountsOnlyWhenItRunsAndOnlyInItsPlace() {
        Procedure steps = manual.open("install.md#install-the-machines");
        int uncovered = manual.uncovered("install.md").size();

        assertThrows(AssertionError.class, () -> steps.next("group check"));
        Command copy = steps.next("scp");
        assertEquals(uncovered, manual.uncovered("install.md").size());
        copy.run();
        assertEquals(uncovered - 1, manual.uncovered("install.md").size());
    }

    private void exemptChangesOfGroups() {
        // DledgerMigrationIT follows this procedure, and reads the numbered steps of the next two from the page.
        manual.open("migration.md#from-dledger-mode");
        exempt("operations.md#add-a-group", "--dry-run", "--yes");
        Procedure retire = manual.open("operations.md#retire-a-group");
        // The first sentence only names the command.
        retire.exempt("updateOrderConf");
        List.of("--dry-run", "--yes", "--exec").forEach(retire::exempt);
        // GroupCommandsIT cancels a retirement.
        retire.exempt("--cancel");
        // SecuredOnKubernetes cleans a drained group.
        retire.exempt("group clean");
    }

    /**
     * DisasterRecoveryIT follows these procedures with its own copy of the commands. It starts the processes without
     * systemd, and inspects the cluster directly instead of running status, describe, group list and node list.
     */
    private void exemptDisasterRecovery() {
        exempt("operations.md#prepare-the-second-site", "describe", "cert renew");
        exempt("operations.md#fail-over", "snapshot restore", "enable", "status", "restart", "group list");
        exempt(
                "operations.md#return-to-the-main-site",
                "node add",
                "node promote",
                "node list",
                "describe",
                "truncated resend",
                "truncated list",
                "switchover",
                "node remove",
                "group check");
    }

    private void exempt(String link, String... commands) {
        List.of(commands).forEach(manual.open(link)::exempt);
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
        public void powerOff(String machine) {}

        @Override
        public void unplug(String machine) {}

        @Override
        public void shutDown(String machine, String script) {}

        @Override
        public void start(String jvmOptions) {}

        @Override
        public void during(String name, Runnable procedure) {
            procedure.run();
        }

        @Override
        public void withRetriedSendsOnly(Runnable procedure) {
            procedure.run();
        }

        @Override
        public void finish() {}

        @Override
        public void assertStoredBefore(String procedure) {}
    }
}
