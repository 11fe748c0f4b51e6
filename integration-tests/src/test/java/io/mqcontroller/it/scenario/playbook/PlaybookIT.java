package io.mqcontroller.it.scenario.playbook;

import static io.mqcontroller.it.manual.Site.CONTROLLERS;
import static io.mqcontroller.it.manual.Site.WORKSTATION;
import static java.util.function.Predicate.not;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mqcontroller.it.manual.Application;
import io.mqcontroller.it.manual.Installation;
import io.mqcontroller.it.manual.Manual;
import io.mqcontroller.it.manual.NamespaceSite;
import io.mqcontroller.it.manual.Playbook;
import io.mqcontroller.it.manual.Replicas;
import io.mqcontroller.it.manual.Site;
import io.mqcontroller.it.manual.SiteApplication;
import io.mqcontroller.it.process.Checkout;
import io.mqcontroller.it.process.ManagedProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Year;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Installs the previous release with its own playbook, and takes it through an upgrade, a renewal, faults and growth, under the reference application. */
@NullMarked
@Tag("network")
@Tag("exclusive")
class PlaybookIT {

    private static final String SPARE = "10.0.0.4";

    /** A runbook's commands that only read, and that need no value but a group's name or a controller's address. */
    private static final Pattern READ_ONLY = Pattern.compile(
            "(?m)(?<=^|`)(mqctl (--\\w+ \\S+ )*(status|health|doctor|verify|events|features|security(?! update)|config diff|node list"
                    + "|group (list|describe|check|truncated list))|curl)[^`#\\n]*");

    private final NamespaceSite site = new NamespaceSite();
    /** Ansible needs most of the two cores, and a switchover the rest. */
    private final SiteApplication application = new SiteApplication(site, "-Dit.slowdown=4");

    private final Manual manual = new Manual(site);
    private final Playbook playbook = new Playbook(manual);
    private final Replicas replicas = new Replicas(site);

    @AfterEach
    void stop() {
        try (site) {
            application.close();
        }
    }

    @Test
    void nothingIsLost() throws IOException {
        playbook.install(Checkout.root().resolve("target/previous-release"));
        // The application reads its credentials where an installation by hand has them.
        site.run(WORKSTATION, "ln -s " + Playbook.STATE + "/secured .");
        Installation installation = new Installation(manual);
        installation.sendAndConsume();
        installation.createUser(application);

        application.during("upgrade", this::upgrade);
        application.during("renew", this::renew);
        application.during(
                "kill",
                () -> failOver(master -> site.run(master, "systemctl kill --kill-who=main --signal=KILL mqbroker")));
        application.during(
                "hang",
                () -> failOver(master -> site.run(master, "systemctl kill --kill-who=main --signal=STOP mqbroker")));
        application.during("reboot", () -> failOver(site::powerOff));
        application.during("replace a controller, and add a group", this::grow);
        application.finish();

        site.run(
                SPARE,
                "systemctl start mqcontroller-backup; ls /var/lib/mqcontroller-backup; systemctl is-enabled mqcontroller-backup.timer",
                "\\.snapshot");
        site.run(SPARE, "cat /etc/sysctl.d/60-mqbroker.conf; ls /data/controller", "(?s)vm.max_map_count=655360.*raft");
        site.await(WORKSTATION, "mqadmin consumerProgress", Application.NAME + "-push");
        site.await(WORKSTATION, "mqadmin brokerStatus -c DefaultCluster", "putTps");
        installation.assertMqadminPrintsNoWarning();
        assertPrometheusScrapes();
        runRunbooks();
        application.assertNoSendFailedIn("upgrade");
        application.assertNoSendFailedIn("renew");
    }

    /** Changes the release, a setting and all certificates. */
    private void upgrade() {
        playbook.setBrokerKey("enablePropertyFilter", "true");
        playbook.set("mqcontroller_certificate_days", "825");
        playbook.upgrade();
        playbook.assertRunChangesNothing();

        site.run(WORKSTATION, "mqctl features -o plain", "lifecycles");
        site.await(
                WORKSTATION,
                "mqadmin getBrokerConfig -c DefaultCluster | grep -c 'enablePropertyFilter *= *true'",
                "^3$");
        String report = site.await(WORKSTATION, "mqctl doctor --all", "certificates");
        int nextYear = Year.now(ZoneOffset.UTC).getValue() + 1;
        assertEquals(
                10,
                Pattern.compile("(?m)^ok .* expires at (\\d{4})")
                        .matcher(report)
                        .results()
                        .filter(expiry -> Integer.parseInt(expiry.group(1)) > nextYear)
                        .count(),
                report);
    }

    /** No certificate is due after the upgrade. */
    private void renew() {
        List<String> before = playbook.presentedCertificates(CONTROLLERS);

        playbook.assertNoProcessRestarts(CONTROLLERS, playbook::renewCertificates);

        List<String> after = playbook.presentedCertificates(CONTROLLERS);
        assertEquals(9, after.stream().filter(not(before::contains)).count(), before + " and then " + after);
    }

    private void failOver(Consumer<String> fault) {
        String master = replicas.master();
        fault.accept(master);
        site.await(
                WORKSTATION,
                "mqctl group describe " + Site.GROUP + " -o plain | grep -P '\\tmaster'",
                "\\t(?!" + Pattern.quote(master) + ":)[\\d.]+:10911");
        site.await(master, "systemctl is-active mqbroker", "^active");
        replicas.awaitInSync();
    }

    private void grow() {
        site.run(SPARE, "true");
        site.run(
                CONTROLLERS.get(2),
                "systemctl disable --now mqcontroller mqcontroller-backup.timer; rm -r /data/controller");
        site.run(WORKSTATION, """
                sed -i 's/10.0.0.3: {mqcontroller_id: n2}/%1$s: {mqcontroller_id: n3, mqcontroller_replaces: n2, mqcontroller_zone: c}/' inventory.yml
                echo '    %1$s: {mqcontroller_group: broker-b}' >> inventory.yml
                """.formatted(SPARE));
        playbook.assertNoProcessRestarts(CONTROLLERS, playbook::run);
        site.run(WORKSTATION, "mqctl group expect broker-b --replicas 1");

        assertEquals(
                "n0 n1 n3",
                site.run(WORKSTATION, "mqctl node list -o plain | grep -P '\\tvoter\\t' | cut -f1 | sort | xargs")
                        .strip());
        site.await(
                WORKSTATION, "mqadmin topicRoute -t " + Application.NAME, "\"brokerName\":\"broker-b\",\\s*\"perm\":6");
    }

    private void assertPrometheusScrapes() {
        List<String> command = List.of(
                "prometheus",
                "--config.file=" + Playbook.STATE + "/prometheus/prometheus.yml",
                "--web.listen-address=127.0.0.1:9090");
        try (ManagedProcess prometheus = ManagedProcess.start(
                "prometheus", site.home(WORKSTATION), site.host(WORKSTATION).command(command), Map.of())) {
            String query = "curl -s 127.0.0.1:9090/api/v1/query --data-urlencode 'query=%s' && echo";
            site.await(WORKSTATION, query.formatted("sum(up{job=\"mqcontroller\"})"), "\"3\"]");
            site.await(WORKSTATION, query.formatted("sum(mqcontroller_is_leader)"), "\"1\"]");
            assertTrue(prometheus.isRunning());
        }
    }

    private void runRunbooks() throws IOException {
        Set<String> commands = new TreeSet<>();
        try (Stream<Path> pages = Files.list(Checkout.root().resolve("docs/runbooks"))) {
            for (Path page : pages.toList()) {
                String text = Files.readString(page);
                assertFalse(text.contains("export MQCTL_ENDPOINTS"), page + " switches the context's credentials off");
                READ_ONLY
                        .matcher(text)
                        .results()
                        .map(MatchResult::group)
                        .map(String::strip)
                        .forEach(commands::add);
            }
        }
        assertTrue(commands.size() > 15, commands::toString);
        for (String command : commands) {
            String filled = command.replace("GROUP", Site.GROUP).replace("HOST", CONTROLLERS.get(0));
            site.await(WORKSTATION, filled + " && echo", "\\S");
        }
    }
}
