package io.mqcontroller.it.scenario.launchers;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mqcontroller.it.process.ApacheCommand;
import io.mqcontroller.it.process.Checkout;
import io.mqcontroller.it.process.Folders;
import io.mqcontroller.it.process.ManagedProcess;
import io.mqcontroller.it.process.Patience;
import io.mqcontroller.it.process.Ports;
import io.mqcontroller.it.process.Product;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.ToIntFunction;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code bin/mqcontroller} as operators use it, from the checkout and from the archive. */
@Tag("extended")
class LauncherIT {
    private static final long STOP_WITHIN_S = 5;
    private static final Map<String, String> SMALL = Map.of("JAVA_OPTS", "-Xmx128m -XX:TieredStopAtLevel=1");

    @TempDir
    Path folder;

    @Test
    void itIsTheDaemonAndStopsCleanlyOnSigterm() throws Exception {
        startAwaitAndStop(Product.underTest().controller(), process -> process.terminate(STOP_WITHIN_S));
    }

    @Test
    void theArchiveRunsWithoutTheCheckout() throws Exception {
        Path home = unpackArchive();
        for (String part : List.of(
                "bin/mqcontroller",
                "bin/mqbroker",
                "bin/mqctl",
                "bin/mqnamesrv",
                "share/man/man1/mqctl.1",
                "share/completions/mqctl",
                "agent/mqcontroller-broker-agent.jar",
                "conf/controller.conf",
                "conf/broker.conf",
                "conf/broker-safe.conf",
                "conf/prometheus/rules.yml",
                "lib",
                "LICENSE",
                "NOTICE",
                "README.md")) {
            assertTrue(Files.exists(home.resolve(part)), part + " is not in the archive");
        }

        startAwaitAndStop(home.resolve("bin/mqcontroller"), process -> {
            String shutdown = home.resolve("bin/mqshutdown").toString();
            assertEquals(1, run(shutdown, "controller", "-c", "another.conf").awaitExit(30));
            assertEquals(
                    0,
                    run(shutdown, "controller", "-c", configuration().toString())
                            .awaitExit(30));
            return process.awaitExit(STOP_WITHIN_S);
        });
        assertTheNextStartNeedsNoClassFiles(home);
    }

    /** The first start has had an archive of classes made, for the next ones. */
    private void assertTheNextStartNeedsNoClassFiles(Path home) {
        await().atMost(Patience.of(100)).until(() -> {
            try (Stream<Path> made = Files.list(folder.resolve("cache"))) {
                return made.anyMatch(file -> file.toString().endsWith(".jsa"));
            }
        });
        ManagedProcess next = ManagedProcess.start(
                "with-archive",
                folder,
                List.of(home.resolve("bin/mqcontroller").toString(), "--version"),
                // Java ends with an error if it can't use the archive.
                Map.of("MQCONTROLLER_CACHE", folder.resolve("cache").toString(), "JAVA_OPTS", "-Xshare:on"));
        assertEquals(0, next.awaitExit(30), () -> next.tail(20));
    }

    @Test
    void theBrokerOfTheArchiveRefusesAWrongConfigurationWithAllMistakes() throws IOException {
        Path launcher = unpackArchive().resolve("bin/mqbroker");
        Path rocketMq = Files.createDirectory(folder.resolve("rocketmq"));
        Path jars = Files.createSymbolicLink(rocketMq.resolve("lib"), Checkout.rocketMqJars(Checkout.NEWEST_RELEASE));
        Path file = Files.writeString(
                folder.resolve("wrong.conf"), "controllerAddr=here\nmasterLeaseMillis=2s\nmasterLeaseMode=always\n");

        ManagedProcess process = ManagedProcess.start(
                "broker",
                folder,
                List.of(launcher.toString(), "-c", file.toString()),
                Map.of(
                        "ROCKETMQ_HOME",
                        rocketMq.toString(),
                        "JAVA_OPTS",
                        "-Xms64m -Xmx128m -XX:TieredStopAtLevel=1 -Duser.home=" + folder));

        assertEquals(2, process.awaitExit(30), () -> process.tail(20));
        Files.delete(jars);
        String output = String.join("\n", process.lines());
        for (String part : List.of(
                "enableControllerMode", "controllerAddr", "masterLeaseMillis", "masterLeaseMode must be safe")) {
            assertTrue(output.contains(part), () -> part + " is not in:\n" + output);
        }
    }

    @Test
    void aWrongConfigurationIsRefusedWithAllMistakes() throws IOException {
        Path file = Files.writeString(
                folder.resolve("wrong.conf"),
                "controllerDLegerGroup=a b\nhttpListenPorts=1\nenableElectUncleanMaster=1\n");

        ManagedProcess process = run(Product.underTest().controller().toString(), "-c", file.toString());

        assertEquals(2, process.awaitExit(30));
        String output = String.join("\n", process.lines());
        for (String part : List.of(
                "controllerDLegerGroup=a b",
                "did you mean httpListenPort?",
                "must be true or false",
                "controllerDLegerPeers is missing",
                "controllerDLegerSelfId is missing")) {
            assertTrue(output.contains(part), () -> part + " is not in:\n" + output);
        }
    }

    @Test
    void theEffectiveConfigurationOfEachSampleIsPrinted() throws IOException {
        try (Stream<Path> samples = Files.list(Checkout.root().resolve("conf"))) {
            for (Path sample : samples.filter(
                            file -> file.getFileName().toString().startsWith("controller"))
                    .toList()) {
                ManagedProcess process =
                        run(Product.underTest().controller().toString(), "-c", sample.toString(), "-p");
                assertEquals(0, process.awaitExit(30), () -> process.tail(20));
                assertTrue(process.lines().stream().anyMatch(line -> line.startsWith("controllerDLegerSelfId=n")));
            }
        }
    }

    @Test
    void theControllerAcceptsTheOptionsOfRocketMqsController() {
        String launcher = Product.underTest().controller().toString();
        String file = Checkout.root().resolve("conf/controller-single.conf").toString();
        for (List<String> options :
                List.of(List.of("-n", "-c", "-p"), List.of("--namesrvAddr", "--configFile", "--printConfigItem"))) {
            ManagedProcess process =
                    run(launcher, options.get(0), "127.0.0.1:9876", options.get(1), file, options.get(2));
            assertEquals(0, process.awaitExit(30), () -> process.tail(20));
            assertTrue(process.lines().stream().anyMatch(line -> line.startsWith("controllerDLegerSelfId=n")));
        }
    }

    @Test
    void versionAndHelpArePrinted() {
        ManagedProcess version = run(Product.underTest().controller().toString(), "--version");
        assertEquals(0, version.awaitExit(30));
        String commit = Files.isDirectory(Checkout.root().resolve(".git")) ? "[0-9a-f]{8}" : "\\w+";
        assertTrue(
                version.lines().get(0).matches("mqcontroller \\d+\\.\\d+.*Java.*, commit " + commit),
                version.lines()::toString);

        ManagedProcess help = run(Product.underTest().controller().toString(), "--help");
        assertEquals(0, help.awaitExit(30));
        assertTrue(help.lines().get(0).startsWith("Usage: mqcontroller"), help.lines()::toString);

        assertEquals(
                2,
                run(Product.underTest().controller().toString(), "--no-such-option")
                        .awaitExit(30));
    }

    @Test
    void aJavaThatIsNoneOrTooOldIsNamed() throws IOException {
        Path home = Files.createDirectories(folder.resolve("old/bin")).getParent();
        Path java =
                Files.writeString(home.resolve("bin/java"), "#!/bin/sh\necho 'openjdk version \"1.8.0_392\"' >&2\n");
        assertTrue(java.toFile().setExecutable(true));
        for (String launcher : List.of("mqcontroller", "mqctl", "mqbroker", "mqnamesrv")) {
            assertRefused(launcher, "JAVA_HOME", home.toString(), "Java 25 or newer is needed", "is 1.8.0_392");
        }
        Files.writeString(home.resolve("release"), "JAVA_VERSION=\"21.0.9\"\n");
        assertRefused("mqctl", "JAVA_HOME", home.toString(), "Java 25 or newer is needed", "is 21.0.9");
        assertRefused("mqctl", "JAVA_HOME", "/nowhere", "no Java at \"/nowhere/bin/java\"");
    }

    /** Who reads the output of a command to its end must not wait for the archive of classes that is made beside it. */
    @Test
    void theOutputEndsWithTheCommandWhileItsClassesAreArchived() throws IOException {
        Path home = Files.createDirectories(folder.resolve("slow/bin")).getParent();
        Files.writeString(home.resolve("release"), "JAVA_VERSION=\"25.0.1\"\n");
        Path read = folder.resolve("read");
        Path archived = folder.resolve("archived");
        Path java = Files.writeString(home.resolve("bin/java"), """
                #!/bin/sh
                case "$*" in
                *ArchiveClassesAtExit*)
                    for i in $(seq 100); do [ -e %s ] || sleep 0.1; done
                    touch %s ;;
                *) echo done ;;
                esac
                """.formatted(read, archived));
        assertTrue(java.toFile().setExecutable(true));
        ProcessBuilder command =
                new ProcessBuilder(Product.underTest().mqctl().toString(), "help").redirectErrorStream(true);
        command.environment().put("JAVA_HOME", home.toString());
        command.environment().put("MQCTL_CACHE", folder.resolve("archives").toString());
        Process process = command.start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        boolean waited = Files.exists(archived);
        Files.createFile(read);
        await().until(() -> Files.exists(archived));
        assertEquals("done\n", output);
        assertFalse(waited, "the output had no end before the archive was made");
    }

    @Test
    void whatIsNoInstallationOfRocketMqIsNamed() {
        for (String launcher : List.of("mqbroker", "mqnamesrv")) {
            assertRefused(
                    launcher,
                    "ROCKETMQ_HOME",
                    folder.toString(),
                    "ROCKETMQ_HOME=" + folder + " is not a RocketMQ installation");
        }
    }

    @Test
    void brokerWarnsOfEachFeatureWhoseProgressNoSlaveGets() {
        Path file = Folders.writeProperties(
                folder.resolve("broker.conf"),
                Map.of(
                        "enableControllerMode", "true",
                        "controllerAddr", "127.0.0.1:" + Ports.free(),
                        "timerRocksDBEnable", "true",
                        "transRocksDBEnable", "True",
                        "popConsumerKVServiceEnable", "true"));
        ManagedProcess process = ManagedProcess.start(
                "print",
                folder,
                List.of(Checkout.root().resolve("bin/mqbroker").toString(), "-c", file.toString(), "-p"),
                ApacheCommand.launcherEnvironment(Checkout.NEWEST_RELEASE, folder, "-Xms64m -Xmx128m"));

        assertEquals(0, process.awaitExit(60), () -> process.tail(20));
        assertEquals(
                List.of("# timerRocksDBEnable", "# transRocksDBEnable", "# popConsumerKVServiceEnable"),
                process.lines().stream()
                        .filter(line -> line.contains("a failover may lose or repeat them"))
                        .map(line -> line.substring(0, line.indexOf('=')))
                        .toList());
    }

    /** Without a conf directory the broker has the logging configuration that RocketMQ ships. */
    @Test
    void theBrokerPrintsOnlyKeysAndComments() {
        Path file = Folders.writeProperties(
                folder.resolve("broker.conf"),
                Map.of("enableControllerMode", "true", "controllerAddr", "127.0.0.1:" + Ports.free()));
        ManagedProcess process = ManagedProcess.start(
                "print",
                folder,
                List.of(Checkout.root().resolve("bin/mqbroker").toString(), "-c", file.toString(), "-p"),
                Map.of("JAVA_OPTS", "-Xms64m -Xmx128m -XX:TieredStopAtLevel=1 -Duser.home=" + folder));

        assertEquals(0, process.awaitExit(60), () -> process.tail(20));
        assertTrue(process.lines().contains("enableControllerMode=true"), () -> process.tail(20));
        assertEquals(
                List.of(),
                process.lines().stream()
                        .filter(line -> !line.matches("(# |\\w+=).*"))
                        .toList());
    }

    private void assertRefused(String launcher, String variable, String value, String... parts) {
        ManagedProcess process = ManagedProcess.start(
                "refused-" + System.nanoTime(),
                folder,
                List.of(Checkout.root().resolve("bin").resolve(launcher).toString(), "-c", "any.conf"),
                Map.of(variable, value));
        assertEquals(1, process.awaitExit(30), () -> process.tail(20));
        String output = String.join("\n", process.lines());
        for (String part : parts) {
            assertTrue(
                    output.contains(launcher + ": ") && output.contains(part), () -> part + " is not in:\n" + output);
        }
    }

    /** Its top folder. */
    private Path unpackArchive() throws IOException {
        Path archive;
        try (Stream<Path> files = Files.list(Checkout.root().resolve("archive/target"))) {
            archive = files.filter(file -> file.getFileName().toString().matches("mqcontroller-.*\\.tar\\.gz"))
                    .findFirst()
                    .orElseThrow(() -> new AssertionError("the build made no archive: add -Pextended"));
        }
        assertEquals(
                0,
                run("tar", "-xzf", archive.toString(), "-C", folder.toString()).awaitExit(60));
        try (Stream<Path> unpacked = Files.list(folder)) {
            return unpacked.filter(path -> Files.exists(path.resolve("bin")))
                    .findFirst()
                    .orElseThrow();
        }
    }

    private Path configuration() {
        return folder.resolve("single.conf");
    }

    private void startAwaitAndStop(Path launcher, ToIntFunction<ManagedProcess> stop) throws Exception {
        int port = Ports.free();
        int httpPort = Ports.free();
        Path file = Folders.writeProperties(
                configuration(),
                Map.of(
                        "controllerDLegerGroup",
                        "launcher",
                        "controllerDLegerPeers",
                        "n0-127.0.0.1:" + port,
                        "controllerDLegerSelfId",
                        "n0",
                        "controllerStorePath",
                        folder.resolve("store").toString(),
                        "bindAddress",
                        "127.0.0.1",
                        "httpListenPort",
                        Integer.toString(httpPort)));
        try (ManagedProcess process = ManagedProcess.start(
                "controller",
                folder,
                List.of(launcher.toString(), "-c", file.toString()),
                Map.of(
                        "JAVA_OPTS",
                        SMALL.get("JAVA_OPTS"),
                        "MQCONTROLLER_CACHE",
                        folder.resolve("cache").toString()))) {
            await().atMost(Patience.of(60))
                    .ignoreExceptionsInstanceOf(IOException.class)
                    .until(() -> status(httpPort, "/readyz") == 200);
            String command = ProcessHandle.of(process.pid())
                    .flatMap(handle -> handle.info().command())
                    .orElseThrow();
            assertTrue(command.endsWith("java"), "the launcher's pid is the daemon's: " + command);

            assertEquals(0, stop.applyAsInt(process), () -> process.tail(20));
        }
    }

    private ManagedProcess run(String... command) {
        return ManagedProcess.start("run-" + System.nanoTime(), folder, new ArrayList<>(List.of(command)), SMALL);
    }

    private static int status(int port, String path) throws IOException, InterruptedException {
        URI uri = URI.create("http://127.0.0.1:" + port + path);
        return HttpClient.newHttpClient()
                .send(HttpRequest.newBuilder(uri).build(), HttpResponse.BodyHandlers.discarding())
                .statusCode();
    }
}
