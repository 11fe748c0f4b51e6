package io.mqcontroller;

import static com.tngtech.archunit.core.domain.JavaClass.Predicates.equivalentTo;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.Architectures.layeredArchitecture;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import io.mqcontroller.shared.broker.ClientSettings;
import io.mqcontroller.shared.broker.Measurements;
import io.mqcontroller.shared.net.Addresses;
import io.mqcontroller.shared.net.NameServerList;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The arrows between the packages: the daemon and the tool know the controller, never each other, and nothing goes round in a circle. */
@Tag("extended")
class LayersTest {
    private static final String CONTROLLER = "io.mqcontroller.controller.";
    private static final String[] PURE = {CONTROLLER + "state..", CONTROLLER + "decide.."};
    private static final JavaClasses CLASSES = new ClassFileImporter()
            .withImportOption(new ImportOption.DoNotIncludeTests())
            .importPackages(
                    "io.mqcontroller.controller",
                    "io.mqcontroller.wire",
                    "io.mqcontroller.server",
                    "io.mqcontroller.mqctl");

    @Test
    void theDaemonAndTheToolKnowTheControllerAndNeverEachOther() {
        layeredArchitecture()
                .consideringOnlyDependenciesInLayers()
                .withOptionalLayers(false)
                .layer("controller")
                .definedBy("io.mqcontroller.controller..")
                .layer("wire")
                .definedBy("io.mqcontroller.wire..")
                .layer("server")
                .definedBy("io.mqcontroller.server..")
                .layer("mqctl")
                .definedBy("io.mqcontroller.mqctl..")
                .whereLayer("server")
                .mayNotBeAccessedByAnyLayer()
                .whereLayer("mqctl")
                .mayNotBeAccessedByAnyLayer()
                .whereLayer("wire")
                .mayOnlyBeAccessedByLayers("server", "mqctl")
                .whereLayer("controller")
                .mayOnlyBeAccessedByLayers("wire", "server", "mqctl")
                .check(CLASSES);
    }

    @Test
    void noPackageDependsOnItselfThroughOthers() {
        slices().matching("io.mqcontroller.(*).(**)").should().beFreeOfCycles().check(CLASSES);
    }

    /** A protobuf message is an immutable value. The rules read an agent's status as it arrives, so that no second type must mirror it. */
    @Test
    void thePurePackagesImportOnlyValuesAndEachOther() {
        classes()
                .that()
                .resideInAnyPackage(PURE)
                .should()
                .onlyDependOnClassesThat(
                        resideInAnyPackage("java..", "org.jspecify..", "org.pcollections..", PURE[0], PURE[1])
                                .or(resideInAnyPackage("io.mqcontroller.proto.controller"))
                                .or(equivalentTo(Addresses.class))
                                .or(equivalentTo(NameServerList.class))
                                .or(equivalentTo(ClientSettings.class))
                                .or(equivalentTo(Measurements.class)))
                .check(CLASSES);
    }

    @Test
    void thePurePackagesHaveNoClockChanceThreadOrFuture() {
        noClasses()
                .that()
                .resideInAnyPackage(PURE)
                .should()
                .dependOnClassesThat()
                .haveNameMatching(
                        "java\\.util\\.(Random|UUID)|java\\.time\\..*|java\\.util\\.concurrent\\..*|java\\.lang\\.Thread|java\\.security\\..*|java\\.(io|nio|net)\\..*")
                .check(CLASSES);
        noClasses()
                .that()
                .resideInAnyPackage(PURE)
                .should()
                .callMethod(System.class, "nanoTime")
                .orShould()
                .callMethod(System.class, "currentTimeMillis")
                .orShould()
                .callMethod(Math.class, "random")
                .check(CLASSES);
    }

    @Test
    void rocketMqsClassesAreUsedNowhere() {
        noClasses()
                .should()
                .dependOnClassesThat()
                .resideInAPackage("org.apache.rocketmq..")
                .check(CLASSES);
    }

    @Test
    void everyPackageSaysWhatItOwns() {
        Set<String> packages = new TreeSet<>();
        CLASSES.forEach(type -> packages.add(type.getPackageName()));
        assertTrue(packages.size() > 5, packages.toString());
        for (String name : packages) {
            String file = "src/main/java/" + name.replace('.', '/') + "/package-info.java";
            assertTrue(Files.exists(Path.of(file)), file + " is missing");
            assertTrue(!name.matches(".*\\.(impl|util|utils|helper|common|manager)(\\..*)?"), name + " says nothing");
        }
    }
}
