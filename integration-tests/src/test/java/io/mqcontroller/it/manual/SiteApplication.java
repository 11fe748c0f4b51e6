package io.mqcontroller.it.manual;

import static io.mqcontroller.it.manual.Site.GROUP;
import static io.mqcontroller.it.manual.Site.NAME_SERVERS;
import static io.mqcontroller.it.manual.Site.WORKSTATION;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.mqcontroller.it.application.ReferenceApplication;
import io.mqcontroller.it.application.ShortTimers;
import io.mqcontroller.it.check.Checker;
import io.mqcontroller.it.check.Rule;
import io.mqcontroller.it.check.Violation;
import io.mqcontroller.it.history.MessageKind;
import io.mqcontroller.it.history.Send;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Runs the reference application on the workstation, with no permissions but those that the manual gave its user. */
public final class SiteApplication implements Application, AutoCloseable {
    private final NamespaceSite site;
    private final List<String> ownOptions;
    private final NavigableMap<Long, String> proceduresByStartMs = new TreeMap<>(Map.of(0L, "startup"));
    private final Set<Send> reportedFailures = new HashSet<>();
    private Optional<ReferenceApplication> started = Optional.empty();

    public SiteApplication(NamespaceSite site, String... ownOptions) {
        this.site = site;
        this.ownOptions = List.of(ownOptions);
    }

    @Override
    public void start(String jvmOptions) {
        // The checker's own consumer group.
        site.await(
                WORKSTATION,
                "mqadmin createAcl -c DefaultCluster -s User:" + NAME + " -a Sub,Get -d Allow -r Group:reader",
                "success");
        String adminSecret = site.run(WORKSTATION, "cut -s -d'\"' -f2 secured/operator-admin/tools.yml");
        List<String> options = new ArrayList<>(ShortTimers.CLIENTS);
        options.addAll(ownOptions);
        options.addAll(List.of(
                jvmOptions,
                "-Dit.userExists=true",
                "-Dit.user=" + NAME,
                "-Dit.password=" + SECRET,
                "-Dit.adminUser=admin",
                "-Dit.adminPassword=" + adminSecret));
        started = Optional.of(ReferenceApplication.start(
                site.host(WORKSTATION), site.home(WORKSTATION), NAME_SERVERS, List.of(GROUP), NAME, options));
        application().awaitBalanced();
        application().startRequests();
        application().awaitEachKind();
    }

    @Override
    public void during(String name, Runnable procedure) {
        System.out.println("== " + name);
        proceduresByStartMs.put(System.currentTimeMillis(), name);
        procedure.run();
        application().awaitFlow();
    }

    @Override
    public void withRetriedSendsOnly(Runnable procedure) {
        application().withRetriedSendsOnly(procedure);
    }

    @Override
    public void finish() {
        Checker checker = application().finish();
        count(checker.violations(Rule.DELIVERY)).forEach((what, count) -> System.out.println(what + ": " + count));
        assertEquals(Map.of(), count(checker.violations(Rule.LOST, Rule.REORDERED, Rule.PHANTOM)));
    }

    private Map<String, Long> count(List<Violation> violations) {
        return violations.stream()
                .collect(Collectors.groupingBy(
                        violation -> procedureAt(violation.atMs()) + ": " + violation.rule() + " "
                                + MessageKind.of(violation.key()),
                        TreeMap::new,
                        Collectors.counting()));
    }

    public void assertNoSendFailedIn(String procedure) {
        assertEquals(
                List.of(),
                Send.failed(application().sends()).stream()
                        .filter(send -> procedureAt(send.startMs()).equals(procedure))
                        .toList());
    }

    /** Fails if a send has failed since the last call, so that each failure is reported once. */
    public void assertNoFurtherSendFailed() {
        List<Send> sends = application().sends();
        List<String> failed = sends.stream()
                .filter(send -> !send.isAcknowledged() && reportedFailures.add(send))
                .map(send -> "%s, %tT.%<tL: %s".formatted(procedureAt(send.startMs()), send.startMs(), send))
                .toList();
        System.out.println("== " + sends.size() + " sends so far");
        assertEquals(List.of(), failed);
    }

    @Override
    public void assertStoredBefore(String procedure) {
        Set<String> missing = application().sends().stream()
                .takeWhile(send -> !procedureAt(send.startMs()).equals(procedure))
                .filter(send ->
                        send.isAcknowledged() && MessageKind.of(send.key()).isImmediate())
                .map(Send::key)
                .collect(Collectors.toCollection(HashSet::new));
        assertFalse(missing.isEmpty());
        application().readTopics().forEach(topic -> topic.forEach(stored -> missing.remove(stored.key())));
        assertEquals(Set.of(), missing);
    }

    private String procedureAt(long wallMs) {
        return Objects.requireNonNull(proceduresByStartMs.floorEntry(wallMs)).getValue();
    }

    private ReferenceApplication application() {
        return started.orElseThrow(() -> new IllegalStateException("the application has not started"));
    }

    @Override
    public void close() {
        started.ifPresent(ReferenceApplication::close);
    }
}
