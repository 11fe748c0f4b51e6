package io.mqcontroller.mqctl;

import io.mqcontroller.controller.config.ControllerConfig;
import io.mqcontroller.mqctl.client.CommandGroup;
import io.mqcontroller.mqctl.client.SessionCommand;
import io.mqcontroller.mqctl.group.Groups;
import io.mqcontroller.mqctl.group.events.EventReports;
import io.mqcontroller.mqctl.group.events.Events;
import io.mqcontroller.mqctl.group.status.GroupReports;
import io.mqcontroller.mqctl.node.ClusterStatus;
import io.mqcontroller.mqctl.node.NodeCommand;
import io.mqcontroller.mqctl.node.StatusCommand;
import io.mqcontroller.mqctl.report.Format;
import io.mqcontroller.mqctl.report.Renderer;
import io.mqcontroller.mqctl.report.Report;
import io.mqcontroller.mqctl.store.StoreCommand;
import io.mqcontroller.mqctl.store.StoreImage;
import io.mqcontroller.proto.controller.ClientFrame;
import io.mqcontroller.proto.controller.DiagnosticsRequest;
import io.mqcontroller.proto.controller.DiagnosticsText;
import io.mqcontroller.proto.controller.OperatorRequest;
import io.mqcontroller.proto.controller.StatusCode;
import io.mqcontroller.shared.files.PrivateFiles;
import io.mqcontroller.wire.Version;
import io.mqcontroller.wire.client.CallException;
import io.mqcontroller.wire.client.Controllers;
import io.mqcontroller.wire.client.Controllers.Answer;
import io.mqcontroller.wire.client.ExitCode;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Collects diagnostics of all controllers in one archive. */
@Command(
        name = "debug",
        subcommands = {DebugCommand.Bundle.class},
        description = "Collects a support bundle.")
final class DebugCommand extends CommandGroup {
    private static final int ALL_EVENTS = 500;

    /** Takes the place of a controller's diagnostics in its folder, and says why. */
    private static final String MISSING = "/missing.txt";

    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("yyyyMMdd-HHmmss").withZone(ZoneOffset.UTC);

    /** A file of the archive; reading it may fail, since the cluster is in trouble. */
    @FunctionalInterface
    private interface Part {
        Report ask() throws CallException;
    }

    @Command(
            name = "bundle",
            description = {
                "Writes a support bundle: a zip archive with the status, members, groups and events, and with"
                        + " each controller's configuration, metrics, thread dump, list of store files, versions and"
                        + " recent log lines.",
                "The bundle names the parts that could not be collected. It omits the values of keys whose names"
                        + " suggest a secret."
            })
    static final class Bundle extends SessionCommand {

        @Option(
                names = "--to",
                paramLabel = "FILE",
                description = "The archive to create; it must not exist. Default: mqctl-debug-TIME.zip.")
        private Path file = Path.of("mqctl-debug-" + TIME.format(Instant.now()) + ".zip");

        @Option(
                names = {"-c", "--config"},
                paramLabel = "FILE",
                description = "The configuration file of a stopped controller. Adds a summary of its store.")
        private List<Path> configurations = List.of();

        @Override
        public Integer call() throws CallException {
            if (Files.exists(file)) {
                throw new CallException(
                        ExitCode.PRECONDITION,
                        file + " already exists; nothing was written. Choose another file with --to");
            }
            // All that takes time comes before the first byte is written, so there is nothing half-done to clear away.
            Map<String, String> texts = session().onInterrupt().during(() -> "nothing was written", this::gather);
            write(texts);
            texts.forEach((name, why) -> {
                if (name.endsWith(MISSING)) {
                    session().err().println("mqctl: left out " + name.replace(MISSING, "") + ": " + why.strip());
                }
            });
            session()
                    .print(new Report("DebugBundle")
                            .field("file", file.toString())
                            .line("written: " + file));
            return ExitCode.OK.number();
        }

        /** Everything by its name in the archive. */
        private Map<String, String> gather() throws CallException {
            Controllers controllers = session().controllers();
            Map<String, Part> parts = new LinkedHashMap<>();
            parts.put("status", () -> StatusCommand.report(ClusterStatus.ask(controllers)));
            parts.put("nodes", () -> NodeCommand.report("Nodes", NodeCommand.Change.members(controllers)));
            parts.put("groups", () -> GroupReports.list(Groups.all(controllers, "")));
            parts.put(
                    "events",
                    () -> EventReports.list(Events.ask(controllers, Events.of("", ALL_EVENTS)), true, ZoneOffset.UTC));
            for (Path configuration : configurations) {
                parts.put("store-of-" + configuration.getFileName(), () -> storeOf(configuration));
            }
            Renderer json = new Renderer(Format.json, false);
            Map<String, String> texts = new LinkedHashMap<>();
            parts.forEach((name, part) -> texts.put(name + ".json", json.render(reportOf(part))));
            texts.putAll(textsOf(controllers));
            texts.put("mqctl.txt", "mqctl " + Version.current() + ", Java " + Runtime.version() + "\n");
            return texts;
        }

        private Report storeOf(Path configuration) throws CallException {
            ControllerConfig config = StoreCommand.OfConfiguration.load(configuration, session());
            return StoreCommand.Inspect.report(config, StoreImage.read(config));
        }

        /** What each controller says of itself, in a folder of its own. */
        private static Map<String, String> textsOf(Controllers controllers) throws CallException {
            Map<String, String> texts = new LinkedHashMap<>();
            for (Answer answer : controllers.askEach(
                    controllers.discover(),
                    () -> ClientFrame.newBuilder()
                            .setOperator(OperatorRequest.newBuilder()
                                    .setDiagnostics(DiagnosticsRequest.getDefaultInstance())))) {
                String folder = answer.endpoint().toString().replace(':', '_');
                if (!answer.isThere()) {
                    texts.put(folder + MISSING, answer.failure() + "\n");
                } else if (answer.frame().getStatus().getCode() != StatusCode.OK) {
                    texts.put(folder + MISSING, answer.frame().getStatus().getMessage() + "\n");
                }
                if (answer.isThere()) {
                    for (DiagnosticsText text :
                            answer.frame().getOperator().getDiagnostics().getTextsList()) {
                        texts.put(folder + "/" + Path.of(text.getName()).getFileName(), text.getText());
                    }
                }
            }
            return texts;
        }

        private void write(Map<String, String> texts) throws CallException {
            try (OutputStream out = Files.newOutputStream(Files.createFile(file, PrivateFiles.OWNER_ONLY));
                    ZipOutputStream zip = new ZipOutputStream(out, StandardCharsets.UTF_8)) {
                for (Map.Entry<String, String> text : texts.entrySet()) {
                    zip.putNextEntry(new ZipEntry(text.getKey()));
                    zip.write(text.getValue().getBytes(StandardCharsets.UTF_8));
                    zip.closeEntry();
                }
            } catch (NoSuchFileException e) {
                throw new CallException(ExitCode.FAILED, "cannot write " + file + ": its directory does not exist");
            } catch (IOException e) {
                throw new CallException(ExitCode.FAILED, "cannot write " + file + ": " + e);
            }
        }

        private static Report reportOf(Part part) {
            try {
                return part.ask();
            } catch (CallException missing) {
                return new Report("Missing").field("error", missing.getMessage());
            }
        }
    }
}
