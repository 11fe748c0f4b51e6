package io.mqcontroller.it.operator;

import io.mqcontroller.it.operator.OperatorCommand.Result;
import io.mqcontroller.it.process.Checkout;
import io.mqcontroller.it.process.Host;
import io.mqcontroller.it.process.Product;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.NullMarked;

/** Runs {@code bin/mqctl} of a product as a process. */
@NullMarked
final class MqctlProcess {
    private MqctlProcess() {}

    static Result run(
            Product product, Host host, Path home, Map<String, String> environment, long timeoutS, String... arguments)
            throws IOException, InterruptedException, TimeoutException {
        List<String> command = new ArrayList<>(List.of(product.mqctl().toString()));
        command.addAll(List.of(arguments));
        ProcessBuilder builder = new ProcessBuilder(host.command(command)).directory(home.toFile());
        builder.environment().putAll(environment);
        // Otherwise the first run in each home directory starts a second JVM, which creates a class-data archive.
        Path cache = Checkout.root().resolve("integration-tests/target/mqctl");
        builder.environment().put("MQCTL_CACHE", cache.toString());
        Path output = Files.createTempFile("mqctl", ".out");
        Path errors = Files.createTempFile("mqctl", ".err");
        try {
            Process process = builder.redirectOutput(output.toFile())
                    .redirectError(errors.toFile())
                    .start();
            try {
                process.getOutputStream().close();
                if (!process.waitFor(timeoutS, TimeUnit.SECONDS)) {
                    throw new TimeoutException(text(output) + text(errors));
                }
                return new Result(process.exitValue(), text(output), text(errors));
            } finally {
                process.destroyForcibly();
            }
        } finally {
            Files.delete(output);
            Files.delete(errors);
        }
    }

    private static String text(Path file) throws IOException {
        return new String(Files.readAllBytes(file), StandardCharsets.UTF_8);
    }
}
