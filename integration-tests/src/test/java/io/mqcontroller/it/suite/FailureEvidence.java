package io.mqcontroller.it.suite;

import io.mqcontroller.it.process.Checkout;
import io.mqcontroller.it.process.Folders;
import io.mqcontroller.it.process.ProcessLogs;
import java.io.IOException;
import java.lang.reflect.Method;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/** Keeps the logs of a failed test in {@code target/failures}, and prints their ends. JUnit applies it to every test of this module. */
public final class FailureEvidence implements BeforeAllCallback, AfterEachCallback, AfterAllCallback {
    static final String DIRECTORY_PARAMETER = "it.failures";

    private Instant started = Instant.EPOCH;

    @Override
    public void beforeAll(ExtensionContext context) {
        ProcessLogs.collectInto(collected(context));
        started = Instant.now();
    }

    @Override
    public void afterEach(ExtensionContext context) throws IOException {
        settle(context);
    }

    @Override
    public void afterAll(ExtensionContext context) throws IOException {
        settle(context);
        ProcessLogs.stopCollecting();
    }

    private void settle(ExtensionContext context) throws IOException {
        Path collected = collected(context);
        if (context.getExecutionException().isPresent()) {
            ProcessLogs.collectRemaining();
            if (Files.exists(collected)) {
                Path kept = Files.move(collected, unusedDirectory(context));
                String digest = LogDigest.of(kept, started);
                Files.writeString(kept.resolve("digest.txt"), digest);
                System.out.println(
                        "== " + context.getDisplayName() + " failed; its logs are in " + kept + "\n" + digest);
            }
        }
        Folders.delete(collected);
        started = Instant.now();
    }

    private static Path unusedDirectory(ExtensionContext context) {
        String test = context.getRequiredTestClass().getSimpleName() + "."
                + context.getTestMethod().map(Method::getName).orElse("fixture");
        Path directory = root(context).resolve(test);
        for (int run = 2; Files.exists(directory); run++) {
            directory = root(context).resolve(test + "-" + run);
        }
        return directory;
    }

    private static Path collected(ExtensionContext context) {
        return root(context).resolve("running-" + ProcessHandle.current().pid());
    }

    private static Path root(ExtensionContext context) {
        return context.getConfigurationParameter(DIRECTORY_PARAMETER, Path::of)
                .orElseGet(() -> Checkout.root().resolve("integration-tests/target/failures"));
    }
}
