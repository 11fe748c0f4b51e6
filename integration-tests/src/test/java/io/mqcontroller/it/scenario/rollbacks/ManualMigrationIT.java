package io.mqcontroller.it.scenario.rollbacks;

import io.mqcontroller.it.manual.Manual;
import io.mqcontroller.it.manual.NamespaceSite;
import io.mqcontroller.it.manual.ProcedureChains;
import io.mqcontroller.it.manual.SiteApplication;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Runs the manual's rollbacks and migrations on a secured cluster with the recommended settings, under the reference application. */
@Tag("network")
@Tag("exclusive")
class ManualMigrationIT {
    @Test
    void aNewClusterIsRolledBackAndMigrated() {
        try (NamespaceSite site = new NamespaceSite();
                SiteApplication application = new SiteApplication(site)) {
            new ProcedureChains(new Manual(site), application).rollBackAndMigrate();
        }
    }
}
