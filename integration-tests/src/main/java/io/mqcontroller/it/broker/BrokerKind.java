package io.mqcontroller.it.broker;

import io.mqcontroller.it.process.ApacheCommand;
import io.mqcontroller.it.process.Product;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** What a broker's process is. The store, the configuration and the ports are the same, so a broker can change its kind. */
public enum BrokerKind {
    /** As Apache released it. */
    UNMODIFIED {
        @Override
        List<String> command(Product product, String version, Path home, String jvmOptions, Path configuration) {
            // As RocketMQ's runbroker.sh. Else the limit is the heap's, and each thread that writes takes 4 MB of it.
            String options = "-XX:MaxDirectMemorySize=15g " + jvmOptions;
            return ApacheCommand.of(version, home, options, "broker.BrokerStartup", "-c", configuration.toString());
        }

        @Override
        Map<String, String> environment(String version, Path home, String jvmOptions) {
            return Map.of();
        }
    },
    /** The same jars with the agent beside them, started as an operator starts them. */
    WITH_AGENT {
        @Override
        List<String> command(Product product, String version, Path home, String jvmOptions, Path configuration) {
            return List.of(product.broker().toString(), "-c", configuration.toString());
        }

        @Override
        Map<String, String> environment(String version, Path home, String jvmOptions) {
            return ApacheCommand.launcherEnvironment(version, home, jvmOptions);
        }
    },
    /** With the agent, and with RocketMQ's proxy in the same process; the proxy's configuration lies beside the broker's. */
    WITH_PROXY {
        @Override
        List<String> command(Product product, String version, Path home, String jvmOptions, Path configuration) {
            return List.of(
                    product.broker().toString(),
                    "-c",
                    configuration.toString(),
                    "--enable-proxy",
                    "-pc",
                    configuration.resolveSibling("proxy.json").toString());
        }

        @Override
        Map<String, String> environment(String version, Path home, String jvmOptions) {
            return WITH_AGENT.environment(version, home, jvmOptions);
        }
    },

    /** As {@link #WITH_PROXY}, with the proxy's configuration in the broker's own installation. */
    WITH_INSTALLED_PROXY {
        @Override
        List<String> command(Product product, String version, Path home, String jvmOptions, Path configuration) {
            return List.of(product.broker().toString(), "-c", configuration.toString(), "--enable-proxy");
        }

        @Override
        Map<String, String> environment(String version, Path home, String jvmOptions) {
            return WITH_AGENT.environment(version, home, jvmOptions);
        }
    };

    abstract List<String> command(Product product, String version, Path home, String jvmOptions, Path configuration);

    abstract Map<String, String> environment(String version, Path home, String jvmOptions);
}
