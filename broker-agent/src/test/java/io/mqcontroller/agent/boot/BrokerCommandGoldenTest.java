package io.mqcontroller.agent.boot;

import io.mqcontroller.agent.compatibility.FormatFacts;
import io.mqcontroller.agent.config.BrokerArguments;
import io.mqcontroller.raft.compatibility.Constants;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

/** Checks the arguments and exit codes of {@code mqbroker}. */
@NullMarked
class BrokerCommandGoldenTest {
    private static final List<String> CALLS = List.of(
            "-c FILE",
            "-cFILE",
            "--configFile FILE",
            "--configFile=FILE",
            "-c FILE -n HOST:1",
            "-c FILE -nHOST:1",
            "-c FILE --namesrvAddr HOST:1",
            "-c FILE --namesrvAddr=HOST:1",
            "-c FILE -p",
            "-c FILE --printConfigItem",
            "-c FILE -m",
            "-c FILE --printImportantConfig",
            "--check",
            "-c FILE --check",
            "-c FILE --enable-proxy",
            "-c FILE --enable-proxy -pc PROXY",
            "-c FILE --enable-proxy -pcPROXY",
            "-c FILE --enable-proxy --proxyConfigPath PROXY",
            "-c FILE --enable-proxy --proxyConfigPath=PROXY");

    @Test
    void argumentsAndExitCodesStayCompatible() throws ReflectiveOperationException {
        FormatFacts facts = new FormatFacts();
        CALLS.forEach(call -> facts.add("mqbroker " + call, meaning(BrokerArguments.parse(call.split(" ")))));
        facts.add("exit code for a failed start", Constants.read(AgentBrokerMain.class, "EXIT_FAILED"));
        facts.add("exit code for invalid arguments or keys", Constants.read(AgentBrokerMain.class, "EXIT_REJECTED"));
        facts.add("exit code when out of memory", Constants.read(OutOfMemoryExit.class, "EXIT_CODE"));
        facts.add("exit code that requests a restart", Constants.read(BrokerLauncher.class, "EXIT_RESTART"));
        facts.assertCompatible("mqbroker-command");
    }

    private static String meaning(BrokerArguments arguments) {
        return (arguments.starts()
                        ? "start"
                        : arguments.print().map(keys -> "print " + keys).orElse("check"))
                + arguments.file().map(file -> ", file " + file.getFileName()).orElse("")
                + (arguments.nameServers().isEmpty() ? "" : ", name servers " + arguments.nameServers())
                + (arguments.proxy() ? ", with proxy" : "")
                + arguments
                        .proxyFile()
                        .map(file -> ", proxy file " + file.getFileName())
                        .orElse("");
    }
}
