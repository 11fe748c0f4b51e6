package io.mqcontroller.it.scenario.maintenance;

import io.mqcontroller.it.manual.Manual;
import io.mqcontroller.it.manual.NamespaceSite;
import io.mqcontroller.it.manual.PreviousInstallation;
import io.mqcontroller.it.manual.ProcedureChains;
import io.mqcontroller.it.manual.SiteApplication;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Runs the manual's upgrade and maintenance on a secured cluster with the recommended settings, under the reference application. */
@Tag("network")
@Tag("exclusive")
class ManualIT {
    @Test
    void thePreviousReleaseIsUpgradedAndMaintained() {
        try (NamespaceSite site = new NamespaceSite();
                SiteApplication application = new SiteApplication(site)) {
            site.omitBrokerDisks();
            new PreviousInstallation(site).install(application);
            new ProcedureChains(new Manual(site), application).upgradeAndMaintain();
        }
    }
}
