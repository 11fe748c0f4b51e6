package io.mqcontroller.it.scenario.machines;

import io.mqcontroller.it.application.ReferenceApplication;
import io.mqcontroller.it.manual.MachineStages;
import io.mqcontroller.it.manual.Manual;
import io.mqcontroller.it.manual.NamespaceSite;
import io.mqcontroller.it.manual.SiteApplication;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;

/**
 * Installs three machines by hand, and maintains them with the manual's commands. The reference application runs with the recommended client
 * settings; none of its sends may fail, and none of its messages may be lost. Each test also runs alone, after the installation.
 */
@Tag("network")
@Tag("exclusive")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class MachinesIT {
    private final NamespaceSite site = new NamespaceSite();
    private final SiteApplication application = new SiteApplication(
            site,
            Stream.of(ReferenceApplication.RECOMMENDED_SETTINGS, ReferenceApplication.HALF_RATE)
                    .flatMap(List::stream)
                    .toArray(String[]::new));
    private final MachineStages stages = new MachineStages(new Manual(site), application);

    @BeforeAll
    void install() {
        stages.install();
    }

    @AfterEach
    void noSendHasFailed() {
        application.assertNoFurtherSendFailed();
    }

    @AfterAll
    void noMessageIsLost() {
        try (site;
                application) {
            application.finish();
            application.assertNoFurtherSendFailed();
        }
    }

    @Test
    @Order(1)
    void aSecondInstallationChangesNothing() {
        stages.installAgain();
    }

    @Test
    @Order(2)
    void eachMachineIsRebootedWhileNoOtherMayStop() {
        stages.rebootEachMachine();
    }

    @Test
    @Order(3)
    void settingsReachAReplicaThatWasDown() {
        stages.changeSettings();
    }

    @Test
    @Order(4)
    void aLostMachineIsReplacedWithoutARestartOfTheOthers() {
        stages.replaceLostMachine();
    }
}
