package io.mqcontroller.agent.boot;

import io.mqcontroller.agent.compat.CompatibilityCheck;
import io.mqcontroller.agent.compat.Feature;
import io.mqcontroller.agent.compat.RocketMqRelease;
import io.mqcontroller.agent.config.BrokerArguments;
import java.util.Optional;
import java.util.Set;

/**
 * Runs {@code mqbroker}: checks that the agent can work in the RocketMQ on the class path, and only then lets the {@link
 * BrokerLauncher} use it. Names no class of RocketMQ, so that it loads beside any release.
 */
public final class AgentBrokerMain {
    private static final int EXIT_FAILED = 1;
    private static final int EXIT_REJECTED = 2;

    private AgentBrokerMain() {}

    /** Runs until the process is told to end. */
    public static void main(String[] args) {
        Thread.setDefaultUncaughtExceptionHandler(new OutOfMemoryExit());
        try {
            BrokerArguments arguments = BrokerArguments.parse(args);
            arguments.notices().forEach(notice -> System.err.println("mqbroker: " + notice));
            if (!arguments.starts()) {
                // The logs may belong to a broker that runs, and RocketMQ's logging may write to standard output.
                System.setProperty("rmq.logback.configurationFile", "companion.logback.xml");
            }
            requireUsableRelease();
            BrokerLauncher.run(arguments);
            if (!arguments.starts()) {
                System.exit(0);
            }
        } catch (IllegalArgumentException e) {
            exit(EXIT_REJECTED, String.valueOf(e.getMessage()));
        } catch (StartFailure e) {
            exit(EXIT_FAILED, e.getMessage());
        } catch (Throwable e) {
            e.printStackTrace(System.err);
            exit(EXIT_FAILED, StartFailure.of("the broker cannot start", e).getMessage());
        }
    }

    private static void requireUsableRelease() throws StartFailure {
        Optional<RocketMqRelease> found = RocketMqRelease.find(AgentBrokerMain.class.getClassLoader());
        if (found.isEmpty() || found.get().isTooOld()) {
            throw new StartFailure("the agent supports RocketMQ " + RocketMqRelease.supported() + ", and found "
                    + found.map(release -> "RocketMQ " + release).orElse("no readable rocketmq-common jar")
                    + "; set ROCKETMQ_HOME to an installation of a supported release");
        }
        CompatibilityCheck.resolveRunning().require(Set.of(Feature.GUARANTEES));
    }

    private static void exit(int exitCode, String reasons) {
        reasons.lines().forEach(reason -> System.err.println("mqbroker: " + reason));
        System.exit(exitCode);
    }
}
