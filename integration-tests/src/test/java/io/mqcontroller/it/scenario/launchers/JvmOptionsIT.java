package io.mqcontroller.it.scenario.launchers;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.management.HotSpotDiagnosticMXBean;
import io.mqcontroller.it.process.Checkout;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.Security;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks the settings that the launchers give their JVMs, by running a probe in place of each program. */
class JvmOptionsIT {
    @TempDir
    Path directory;

    /** Prints the effective DNS cache times, and a security property of the test's. */
    public static final class Probe {
        private Probe() {}

        public static void main(String[] args) throws ReflectiveOperationException {
            Class<?> policy = Class.forName("sun.net.InetAddressCachePolicy");
            System.out.println("found=" + policy.getMethod("get").invoke(null));
            System.out.println("failed=" + policy.getMethod("getNegative").invoke(null));
            System.out.println("own=" + Security.getProperty("own"));
        }
    }

    /** Prints the initial and the maximum size of the heap, in MiB. */
    public static final class HeapProbe {
        private HeapProbe() {}

        public static void main(String[] args) {
            HotSpotDiagnosticMXBean jvm = ManagementFactory.getPlatformMXBean(HotSpotDiagnosticMXBean.class);
            for (String option : List.of("InitialHeapSize", "MaxHeapSize")) {
                System.out.println(Long.parseLong(jvm.getVMOption(option).getValue()) >> 20);
            }
        }
    }

    private record Output(List<String> stdout, String stderr) {}

    @ParameterizedTest
    @ValueSource(strings = {"mqcontroller", "mqnamesrv", "mqbroker", "mqctl"})
    void dnsLookupsAreCachedForOneSecondUnlessTheUserChoosesOtherwise(String launcher) throws Exception {
        assertEquals(
                List.of("found=1", "failed=1", "own=null"),
                probe(launcher, "", Map.of()).stdout());

        String chosen = "-Dsun.net.inetaddr.ttl=60 -Dsun.net.inetaddr.negative.ttl=0";
        assertEquals(
                List.of("found=60", "failed=0", "own=null"),
                probe(launcher, chosen, Map.of()).stdout());
    }

    @ParameterizedTest
    @CsvSource({
        "mqbroker, -Xmx700m, 700, 700",
        "mqbroker, -Xmx2g -XX:MaxHeapSize=734003200, 700, 700",
        "mqbroker, -Xmx2G, 1024, 2048",
        "mqbroker, -Xms64m -Xmx700m, 64, 700",
        "mqnamesrv, -Xmx131072k, 128, 128",
        "mqcontroller, -Xmx48m, 48, 48",
        "mqcontroller, -Xms512m, 512, 512",
        "mqcontroller, -Xss1m, 64, 256",
        "mqctl, -Xmx12m, 12, 12"
    })
    void theDefaultHeapGivesWayToAChosenSize(String launcher, String options, String initial, String maximum)
            throws Exception {
        assertEquals(
                List.of(initial, maximum),
                probe(HeapProbe.class, launcher, options, Map.of()).stdout());
    }

    @Test
    void theUsersSecurityPropertiesAreKept() throws Exception {
        Path file =
                Files.writeString(directory.resolve("own.security"), "own=yes\nnetworkaddress.cache.negative.ttl=5\n");
        String option = "-Djava.security.properties=" + file;
        List<String> expected = List.of("found=1", "failed=5", "own=yes");

        assertEquals(expected, probe("mqcontroller", option, Map.of()).stdout());
        assertEquals(
                expected,
                probe("mqcontroller", "", Map.of("JAVA_TOOL_OPTIONS", option)).stdout());
    }

    @Test
    void theBrokerNamesItsDefaultHeapOnStderr() throws Exception {
        Output output = probe("mqbroker", "-Xss1m", Map.of(), "-c", "broker.conf");

        assertTrue(output.stderr().contains("1 GB") && output.stderr().contains("JAVA_OPTS"), output.stderr());
        assertEquals(List.of("found=1", "failed=1", "own=null"), output.stdout());
    }

    @Test
    void theBrokerSaysNothingOfAChosenHeapOrWhenItStartsNothing() throws Exception {
        assertEquals(
                "",
                probe("mqbroker", "-Xms64m -Xmx64m", Map.of(), "-c", "broker.conf")
                        .stderr());
        assertEquals(
                "",
                probe("mqbroker", "", Map.of("JAVA_OPT_EXT", "-Xmx2g"), "-c", "broker.conf")
                        .stderr());
        for (String option : List.of("-p", "-m", "--check")) {
            assertEquals(
                    "",
                    probe("mqbroker", "", Map.of(), "-c", "broker.conf", option).stderr(),
                    option);
        }
    }

    private Output probe(String launcher, String options, Map<String, String> environment, String... arguments)
            throws IOException, InterruptedException {
        return probe(Probe.class, launcher, options, environment, arguments);
    }

    /** The user's options end with a main class, so the rest of the launcher's command line becomes the probe's arguments. */
    private Output probe(
            Class<?> main, String launcher, String options, Map<String, String> environment, String... arguments)
            throws IOException, InterruptedException {
        List<String> command = new ArrayList<>();
        command.add(Checkout.root().resolve("bin").resolve(launcher).toString());
        command.addAll(List.of(arguments));
        Path stdout = directory.resolve("stdout");
        Path stderr = directory.resolve("stderr");
        ProcessBuilder builder = new ProcessBuilder(command)
                .redirectOutput(Redirect.to(stdout.toFile()))
                .redirectError(Redirect.to(stderr.toFile()));
        String withProbe = options + " --add-exports=java.base/sun.net=ALL-UNNAMED -cp "
                + Checkout.root().resolve("integration-tests/target/test-classes") + " " + main.getName();
        builder.environment().clear();
        builder.environment()
                .putAll(Map.of(
                        "PATH",
                        System.getenv("PATH"),
                        "JAVA_HOME",
                        System.getProperty("java.home"),
                        "JAVA_OPTS",
                        withProbe,
                        "MQCTL_JAVA_OPTS",
                        withProbe,
                        "MQCONTROLLER_CACHE",
                        "none",
                        "MQCTL_CACHE",
                        "none"));
        builder.environment().putAll(environment);
        Process process = builder.start();
        try {
            assertTrue(process.waitFor(60, TimeUnit.SECONDS), launcher + " has not exited");
        } finally {
            process.destroyForcibly();
        }
        assertEquals(0, process.exitValue(), Files.readString(stderr));
        return new Output(Files.readAllLines(stdout), Files.readString(stderr));
    }
}
