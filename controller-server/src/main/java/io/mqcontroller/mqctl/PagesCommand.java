package io.mqcontroller.mqctl;

import io.mqcontroller.wire.client.ExitCode;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.Callable;
import picocli.AutoComplete;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Hidden command for the build: writes the completion script and the manual pages. */
@Command(name = "write-pages", hidden = true, description = "Writes the completion script and the manual pages.")
final class PagesCommand implements Callable<Integer> {
    @Parameters(paramLabel = "DIR", description = "The output directory.")
    private Path folder;

    @Spec
    private CommandSpec spec;

    @Override
    public Integer call() throws IOException {
        CommandLine root = spec.root().commandLine();
        Path completions = Files.createDirectories(folder.resolve("completions"));
        Files.writeString(completions.resolve("mqctl"), AutoComplete.bash("mqctl", root) + names());
        Path manual = Files.createDirectories(folder.resolve("man/man1"));
        for (Map.Entry<String, String> page : ManualPages.of(root).entrySet()) {
            Files.writeString(manual.resolve(page.getKey()), page.getValue());
        }
        return ExitCode.OK.number();
    }

    private static String names() throws IOException {
        try (InputStream in = PagesCommand.class.getResourceAsStream("/mqctl/names-completion.bash")) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        }
    }
}
