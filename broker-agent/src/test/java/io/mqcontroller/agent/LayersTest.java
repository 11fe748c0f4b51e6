package io.mqcontroller.agent;

import static com.tngtech.archunit.core.domain.JavaCall.Predicates.target;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.core.domain.properties.HasName.Predicates.name;
import static com.tngtech.archunit.core.domain.properties.HasName.Predicates.nameMatching;
import static com.tngtech.archunit.core.domain.properties.HasOwner.Predicates.With.owner;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.domain.JavaCall;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Checks which packages may use which: the pure ones use values only, and no lower package uses a higher one. */
@Tag("extended")
class LayersTest {
    private static final String ROOT = "io.mqcontroller.agent.";
    private static final JavaClasses CLASSES = new ClassFileImporter()
            .withImportOption(new ImportOption.DoNotIncludeTests())
            .importPackages("io.mqcontroller.agent");

    private static final String[] PURE = {ROOT + "core..", ROOT + ".decide"};

    /** Each may use only those after it. */
    private static final List<String> SUBJECTS = List.of(
            "boot",
            "truncated",
            "clients",
            "health",
            "role",
            "retention",
            "replication",
            "queues",
            "services",
            "log",
            "metadata",
            "companion",
            "addresses",
            "kubernetes",
            "peers",
            "config",
            "compat",
            "runtime",
            "store",
            "jobs",
            "core");

    /** An asynchronous stage without an executor gets a new thread on a machine with two cores. */
    private static final Pattern MAKES_THREAD_OR_SLEEPS = Pattern.compile(String.join(
            "|",
            "java\\.lang\\.Thread\\.(<init>|sleep)\\(.*",
            "java\\.util\\.Timer\\..*",
            "java\\.util\\.concurrent\\.(Executors\\.|\\w*(PoolExecutor|ForkJoinPool)\\.<init>|TimeUnit\\.sleep|locks\\.LockSupport\\.park).*",
            ".*\\.(scheduleWithFixedDelay|scheduleAtFixedRate|delayedExecutor)\\(.*",
            "java\\.util\\.concurrent\\.Completa\\w+\\.\\w+Async\\((?!.*Executor).*"));

    /** A protobuf message is an immutable value. A measurement is built as one, so that no second type must mirror it. */
    @Test
    void thePurePackagesImportOnlyJavaEachOtherAndTheParsersOfKeys() {
        classes()
                .that()
                .resideInAnyPackage(PURE)
                .should()
                .onlyDependOnClassesThat(
                        resideInAnyPackage("java..", "org.jspecify..", "io.mqcontroller.proto.controller")
                                .or(resideInAnyPackage(PURE))
                                .or(
                                        nameMatching(
                                                "io\\.mqcontroller\\.shared\\.\\w+\\.(Setting.*|ValueType|ReplicationTlsMode|PeerProfile|Addresses|PortState|ConfigFile|Measurements)|\\[L.*Setting.*")))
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
    void arrowsPointDownward() {
        String[] subjects = SUBJECTS.stream().map(name -> ROOT + name + "..").toArray(String[]::new);
        classes().should().resideInAnyPackage(subjects).check(CLASSES);
        for (int i = 1; i < subjects.length; i++) {
            noClasses()
                    .that()
                    .resideInAPackage(subjects[i])
                    .should()
                    .dependOnClassesThat()
                    .resideInAnyPackage(Arrays.copyOf(subjects, i))
                    .check(CLASSES);
        }
    }

    @Test
    void noPackageDependsOnItselfThroughOthers() {
        slices().matching(ROOT + "(**)").should().beFreeOfCycles().check(CLASSES);
    }

    @Test
    void theDesignPageListsTheSubjectsInTheirOrder() throws IOException {
        List<String> listed = Pattern.compile("(?m)^([a-z]+)/ ")
                .matcher(Files.readString(Path.of("../docs/design/agent.md")))
                .results()
                .map(line -> line.group(1))
                .toList();
        assertEquals(SUBJECTS, listed);
    }

    /** The compatibility check relies on that, and does not link the first two. */
    @Test
    void somePackagesKnowNoBroker() {
        noClasses()
                .that()
                .resideInAnyPackage(
                        ROOT + "runtime..", ROOT + "kubernetes..", ROOT + "truncated", ROOT + "health.probes")
                .should()
                .dependOnClassesThat()
                .resideInAnyPackage("org.apache.rocketmq..", "io.netty..", "org.slf4j..")
                .check(CLASSES);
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
        String exempt = "jobs\\.[A-Z].*|(kubernetes\\.RollingRestart"
                + "|companion\\.(CompanionMain|ClientPorts|ControllerKeepAlive|NameServerTunnel|StandstillWatch)"
                + "|compat\\.DispatcherLoop)(\\$.*)?";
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
                .resideInAPackage(ROOT + "jobs")
                .should()
                .onlyDependOnClassesThat()
                .resideInAnyPackage("java..", "org.jspecify..", ROOT + "jobs", ROOT + "core..")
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
                .resideInAPackage(ROOT + "compat.linkage")
                .should()
                .onlyDependOnClassesThat()
                .resideInAnyPackage("java..", "org.jspecify..", ROOT + "compat.linkage")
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
                .resideInAnyPackage("java..", "org.jspecify..", "io.mqcontroller.shared..", ROOT + "store..")
                .check(CLASSES);
    }

    /** RocketMQ has a protobuf of its own, and the agent's lies under another name in its jar. The generated messages name only the agent's. */
    @Test
    void noClassSeesBothRocketMqAndProtobuf() {
        List<String> found = CLASSES.stream()
                .filter(type -> uses(type, "org.apache.rocketmq.") && uses(type, "com.google."))
                .map(JavaClass::getName)
                .toList();
        assertEquals(List.of(), found);
    }

    private static boolean uses(JavaClass type, String prefix) {
        return type.getDirectDependenciesFromSelf().stream()
                .anyMatch(used -> used.getTargetClass().getName().startsWith(prefix));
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
