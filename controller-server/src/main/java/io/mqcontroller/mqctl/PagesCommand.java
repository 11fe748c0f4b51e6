package io.mqcontroller.mqctl;

import io.mqcontroller.wire.Version;
import io.mqcontroller.wire.client.ExitCode;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.AutoComplete;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;
import picocli.codegen.docgen.manpage.ManPageGenerator;

/**
 * Writes the completion script, and the manual pages in AsciiDoc. The command is hidden, because only the build has picocli's generator,
 * and converts the pages to roff.
 */
@Command(name = "write-pages", hidden = true, description = "Writes the completion script and the manual pages.")
final class PagesCommand implements Callable<Integer> {
    private static final int UNWRAPPED = 1_000;

    @Parameters(paramLabel = "DIR", description = "The output directory.")
    private Path folder;

    @Spec
    private CommandSpec spec;

    @Override
    public Integer call() throws IOException {
        CommandLine root = spec.root().commandLine();
        Path completions = Files.createDirectories(folder.resolve("completions"));
        Files.writeString(completions.resolve("mqctl"), AutoComplete.bash("mqctl", root) + names());
        // The usual version names the JDK of the build.
        spec.root().versionProvider(null).version("mqctl " + Version.current());
        writeManualPages(root, Files.createDirectories(folder.resolve("asciidoc")));
        return ExitCode.OK.number();
    }

    private static void writeManualPages(CommandLine command, Path folder) throws IOException {
        CommandSpec spec = command.getCommandSpec();
        if (spec.usageMessage().hidden()) {
            return;
        }
        // A wrapped synopsis would break the markup, and a footer without a heading would be left out.
        spec.usageMessage().width(UNWRAPPED).footerHeading("Notes");
        CommandHelp.globalOptions(spec).forEach(spec::remove);
        StringWriter page = new StringWriter();
        ManPageGenerator.writeSingleManPage(new PrintWriter(page), spec);
        List<String> examples = Examples.of(spec.qualifiedName());
        if (!examples.isEmpty()) {
            page.append("\n== Examples\n\n....\n" + String.join("\n", examples) + "\n....\n");
        }
        if (spec.parent() != null) {
            page.append("\n== See also\n\n*mqctl*(1) describes the global options and the exit codes.\n");
        }
        Files.writeString(folder.resolve(spec.qualifiedName("-") + ".adoc"), page.toString());
        for (CommandLine subcommand : command.getSubcommands().values()) {
            writeManualPages(subcommand, folder);
        }
    }

    private static String names() throws IOException {
        try (InputStream in = PagesCommand.class.getResourceAsStream("/mqctl/names-completion.bash")) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        }
    }
}
