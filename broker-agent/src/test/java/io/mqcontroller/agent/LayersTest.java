package io.mqcontroller.agent;

import static com.tngtech.archunit.core.domain.JavaCall.Predicates.target;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideOutsideOfPackages;
import static com.tngtech.archunit.core.domain.properties.HasName.Predicates.name;
import static com.tngtech.archunit.core.domain.properties.HasName.Predicates.nameMatching;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaCodeUnit;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import io.mqcontroller.agent.runtime.AgentFailure;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Checks which packages may use which: the core uses values only, and no lower package uses a higher one. */
@Tag("extended")
class LayersTest {
    private static final String ROOT = "io.mqcontroller.agent.";
    private static final JavaClasses CLASSES = new ClassFileImporter()
            .withImportOption(new ImportOption.DoNotIncludeTests())
            .importPackages("io.mqcontroller.agent");

    @Test
    void theCoreImportsOnlyJavaItselfAndTheParsersOfKeys() {
        classes()
                .that()
                .resideInAPackage(ROOT + "core..")
                .should()
                .onlyDependOnClassesThat(
                        resideInAnyPackage("java..", "org.jspecify..", ROOT + "core..")
                                .or(
                                        nameMatching(
                                                "io\\.mqcontroller\\.proto\\.config\\.(Setting.*|ValueType|Addresses|ConfigFile)|\\[L.*Setting.*")))
                .check(CLASSES);
    }

    @Test
    void theCoreHasNoClockChanceThreadOrFuture() {
        noClasses()
                .that()
                .resideInAPackage(ROOT + "core..")
                .should()
                .dependOnClassesThat()
                .haveNameMatching(
                        "java\\.util\\.(Random|UUID)|java\\.time\\..*|java\\.util\\.concurrent\\..*|java\\.lang\\.Thread|java\\.security\\..*|java\\.(io|nio|net)\\..*")
                .check(CLASSES);
        noClasses()
                .that()
                .resideInAPackage(ROOT + "core..")
                .should()
                .callMethod(System.class, "nanoTime")
                .orShould()
                .callMethod(System.class, "currentTimeMillis")
                .orShould()
                .callMethod(Math.class, "random")
                .check(CLASSES);
    }

    @Test
    void arrowsPointDownward() {
        classes()
                .that()
                .resideInAPackage(ROOT + "spi..")
                .should()
                .onlyDependOnClassesThat()
                .resideInAnyPackage("java..", "org.jspecify..", ROOT + "core..", ROOT + "spi..")
                .check(CLASSES);
        noClasses()
                .that()
                .resideInAnyPackage(ROOT + "runtime..", ROOT + "truncation..", ROOT + "kubernetes..", ROOT + "probes..")
                .should()
                .dependOnClassesThat()
                .resideInAnyPackage(ROOT + "rocketmq..", "org.apache..", "io.netty..", "org.slf4j..")
                .check(CLASSES);
    }

    /** Each package of the binding may use those after it in this list; the classes at its top wire them together. */
    @Test
    void arrowsPointDownwardInTheBinding() {
        List<String> layers = Stream.of(
                        "",
                        ".process",
                        ".routes",
                        ".warmup",
                        ".resend",
                        ".consumers",
                        ".order",
                        ".forwarding",
                        ".health",
                        ".fencing",
                        ".replication",
                        ".positions",
                        ".transactions",
                        ".pops",
                        ".compaction",
                        ".queues",
                        ".comparison",
                        ".log",
                        ".tables",
                        ".authentication",
                        ".state",
                        ".peers",
                        ".config",
                        ".logging",
                        ".compat")
                .map(name -> ROOT + "rocketmq" + name)
                .toList();
        classes()
                .that()
                .resideInAPackage(ROOT + "rocketmq..")
                .should()
                .resideInAnyPackage(layers.toArray(String[]::new))
                .check(CLASSES);
        for (int i = 1; i < layers.size(); i++) {
            noClasses()
                    .that()
                    .resideInAPackage(layers.get(i))
                    .should()
                    .dependOnClassesThat()
                    .resideInAnyPackage(layers.subList(0, i).toArray(String[]::new))
                    .check(CLASSES);
        }
    }

    /** That getter tells RocketMQ's cleaner to wait for pending messages, so it does not return the configured time. */
    @Test
    void onlyTheConfigurationReadsTheRetentionOfRocketMq() {
        noClasses()
                .that()
                .doNotHaveSimpleName("AgentStoreConfig")
                .should()
                .callMethodWhere(target(name("getFileReservedTime")))
                .check(CLASSES);
    }

    /** Or the check at the start would not know that the agent needs it. */
    @Test
    void onlyTheCompatibilityLayerOpensHiddenMembersOrComparesVersions() {
        noClasses()
                .that()
                .doNotHaveSimpleName("HiddenAccess")
                .should()
                .callMethodWhere(target(name("setAccessible")))
                .check(CLASSES);
        noClasses()
                .should()
                .dependOnClassesThat()
                .haveFullyQualifiedName("org.apache.rocketmq.common.MQVersion$Version")
                .check(CLASSES);
    }

    /** An executor ends a periodic task at its first failure, and tells nobody. */
    @Test
    void noPeriodicTaskEndsSilently() {
        List<String> unguarded = CLASSES.stream()
                .flatMap(type -> type.getCodeUnits().stream())
                .filter(code -> code.getMethodCallsFromSelf().stream()
                        .anyMatch(call -> call.getName().matches("scheduleWithFixedDelay|scheduleAtFixedRate")))
                .filter(code -> code.getMethodCallsFromSelf().stream()
                        .noneMatch(call -> call.getTargetOwner().isEquivalentTo(AgentFailure.class)))
                .map(JavaCodeUnit::getFullName)
                .toList();
        assertEquals(List.of(), unguarded);
    }

    @Test
    void linkageKnowsClassFilesOnly() {
        classes()
                .that()
                .resideInAPackage(ROOT + "linkage..")
                .should()
                .onlyDependOnClassesThat()
                .resideInAnyPackage("java..", "org.jspecify..", "org.objectweb.asm..", ROOT + "linkage..")
                .check(CLASSES);
    }

    /** Commands look at a store where no broker's classes are. */
    @Test
    void theStoreIsLookedAtWithJavaAlone() {
        classes()
                .that()
                .resideInAPackage(ROOT + "store..")
                .should()
                .onlyDependOnClassesThat()
                .resideInAnyPackage(
                        "java..",
                        "org.jspecify..",
                        "io.mqcontroller.proto.config..",
                        "io.mqcontroller.proto.files..",
                        ROOT + "store..")
                .check(CLASSES);
    }

    @Test
    void theBindingSeesNoProtobuf() {
        noClasses()
                .that()
                .resideInAPackage(ROOT + "rocketmq..")
                .should()
                .dependOnClassesThat(resideInAnyPackage("com.google..", "io.mqcontroller.proto..")
                        .and(resideOutsideOfPackages(
                                "io.mqcontroller.proto.config..",
                                "io.mqcontroller.proto.files..",
                                "io.mqcontroller.proto.log..")))
                .check(CLASSES);
    }

    @Test
    void everyPackageSaysWhatItOwns() {
        Set<String> packages = new TreeSet<>();
        CLASSES.forEach(type -> packages.add(type.getPackageName()));
        assertFalse(packages.isEmpty());
        for (String name : packages) {
            String file = "src/main/java/" + name.replace('.', '/') + "/package-info.java";
            assertTrue(Files.exists(Path.of(file)), file + " is missing");
            assertTrue(!name.matches(".*\\.(impl|util|utils|helper|common|manager)(\\..*)?"), name + " says nothing");
        }
    }
}
