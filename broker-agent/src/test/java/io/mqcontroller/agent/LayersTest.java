package io.mqcontroller.agent;

import static com.tngtech.archunit.core.domain.JavaCall.Predicates.target;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideOutsideOfPackages;
import static com.tngtech.archunit.core.domain.properties.HasName.Predicates.name;
import static com.tngtech.archunit.core.domain.properties.HasName.Predicates.nameMatching;
import static com.tngtech.archunit.core.domain.properties.HasOwner.Predicates.With.owner;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.domain.JavaCall;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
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

    /** An asynchronous stage without an executor gets a new thread on a machine with two cores. */
    private static final Pattern MAKES_THREAD_OR_SLEEPS = Pattern.compile(String.join(
            "|",
            "java\\.lang\\.Thread\\.(<init>|sleep)\\(.*",
            "java\\.util\\.Timer\\..*",
            "java\\.util\\.concurrent\\.(Executors\\.|\\w*(PoolExecutor|ForkJoinPool)\\.<init>|TimeUnit\\.sleep|locks\\.LockSupport\\.park).*",
            ".*\\.(scheduleWithFixedDelay|scheduleAtFixedRate|delayedExecutor)\\(.*",
            "java\\.util\\.concurrent\\.Completa\\w+\\.\\w+Async\\((?!.*Executor).*"));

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
                                                "io\\.mqcontroller\\.proto\\.config\\.(Setting.*|ValueType|ReplicationTlsMode|PeerProfile|Addresses|ConfigFile)|\\[L.*Setting.*")))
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
                        ".retention",
                        ".positions",
                        ".transactions",
                        ".pops",
                        ".compaction",
                        ".queues",
                        ".comparison",
                        ".log",
                        ".tables",
                        ".authentication",
                        ".link",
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

    /** The companion and the Job of the chart are other programs. The dispatcher and the deadlines of sends are woken by unparking. */
    @Test
    void onlyTheSchedulerMakesThreadsOrSleeps() {
        String exempt = "jobs\\..*|(kubernetes\\.RollingRestart|rocketmq\\.process\\.CompanionMain"
                + "|companion\\.(ClientPorts|ControllerKeepAlive|NameServerTunnel|StandstillWatch)"
                + "|rocketmq\\.compat\\.DispatcherLoop)(\\$.*)?";
        List<String> found = CLASSES.stream()
                .filter(type -> !type.getName().substring(ROOT.length()).matches(exempt))
                .flatMap(type -> type.getCodeUnits().stream())
                .flatMap(code -> code.getCallsFromSelf().stream())
                .filter(call -> MAKES_THREAD_OR_SLEEPS
                        .matcher(call.getTarget().getFullName())
                        .matches())
                .filter(call -> !call.getOrigin().getFullName().endsWith(".RequestAdmission.poll()"))
                .map(JavaCall::getDescription)
                .toList();
        assertEquals(List.of(), found);
    }

    @Test
    void theSchedulerKnowsNoBroker() {
        classes()
                .that()
                .resideInAPackage(ROOT + "jobs..")
                .should()
                .onlyDependOnClassesThat()
                .resideInAnyPackage("java..", "org.jspecify..", ROOT + "jobs..", ROOT + "spi..", ROOT + "core..")
                .check(CLASSES);
    }

    /** A timeout of RocketMQ's synchronous call closes the connection that all calls to that broker share. */
    @Test
    void onlyThePeerClientCallsOtherBrokersAndNameServers() {
        noClasses()
                .that()
                .doNotHaveSimpleName("Peers")
                .should()
                .callMethodWhere(target(owner(nameMatching(".*\\.(Netty)?RemotingClient")))
                        .and(target(nameMatching("invoke.*"))))
                .check(CLASSES);
        noClasses()
                .should()
                .accessTargetWhere(JavaAccess.Predicates.target(owner(nameMatching(".*\\.BrokerOuterAPI")))
                        .and(JavaAccess.Predicates.target(nameMatching("(?!getRemotingClient$).*"))))
                .check(CLASSES);
    }

    @Test
    void linkageKnowsClassFilesOnly() {
        classes()
                .that()
                .resideInAPackage(ROOT + "linkage..")
                .should()
                .onlyDependOnClassesThat()
                .resideInAnyPackage("java..", "org.jspecify..", ROOT + "linkage..")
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
