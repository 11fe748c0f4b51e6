package io.mqcontroller.mqctl.debug;

import io.mqcontroller.controller.config.ControllerConfig;
import io.mqcontroller.mqctl.client.CommandGroup;
import io.mqcontroller.mqctl.client.SessionCommand;
import io.mqcontroller.mqctl.doctor.Doctor;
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
import io.mqcontroller.proto.controller.Event;
import io.mqcontroller.proto.controller.GroupStatus;
import io.mqcontroller.proto.controller.OperatorRequest;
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
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.zip.ZipOutputStream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Collects diagnostics of the controllers and the brokers in one archive. */
@Command(
        name = "debug",
        subcommands = {DebugCommand.Bundle.class},
        description = "Collects a support bundle.")
public final class DebugCommand extends CommandGroup {
    private static final int ALL_EVENTS = 500;

    /** The archive has all reasons. */
    private static final int MAX_PRINTED_REASONS = 10;

    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("yyyyMMdd-HHmmss").withZone(ZoneOffset.UTC);

    /** Asks for something; that may fail, since the cluster is in trouble. */
    @FunctionalInterface
    private interface Question<T> {
        T ask() throws CallException;
    }

    /** Holds the answer to a question, or else why there is none. */
    private record Outcome<T>(Optional<T> value, String failure) {
        static <T> Outcome<T> of(Question<T> question) {
            try {
                return new Outcome<>(Optional.of(question.ask()), "");
            } catch (CallException missing) {
                return new Outcome<>(Optional.empty(), String.valueOf(missing.getMessage()));
            }
        }

        String render(Function<T, Report> report, Format format) {
            return new Renderer(format, false)
                    .render(value.map(report)
                            .orElseGet(() -> new Report("Missing")
                                    .field("error", failure)
                                    .line(failure)));
        }
    }

    @Command(
            name = "bundle",
            description = {
                "Writes a support bundle: a zip archive with the status, members, groups, events and the findings of"
                        + " \"mqctl doctor\". It has each controller's configuration, metrics, thread dump, list of store"
                        + " files, versions and recent log lines. From the agents it has the brokers' settings, thread dumps,"
                        + " versions and recent log lines, and the companions' logs.",
                "The bundle names the parts that could not be collected. It has no secrets and no messages."
            })
    static final class Bundle extends SessionCommand {
        @Option(
                names = "--group",
                paramLabel = "GROUP",
                description = "Collect from the brokers of this group only; repeatable. Default: at most "
                        + BrokerDiagnostics.MAX_GROUPS + " groups, those with problems or recent events first.")
        private List<String> selected = List.of();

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
            List<BundleFolder> folders = session().onInterrupt().during(() -> "nothing was written", this::gather);
            write(folders);
            printMissing(folders);
            session()
                    .print(new Report("DebugBundle")
                            .field("file", file.toString())
                            .line("written: " + file));
            return ExitCode.OK.number();
        }

        private void printMissing(List<BundleFolder> folders) {
            List<String> lines = folders.stream()
                    .flatMap(folder ->
                            folder.missing().stream().map(why -> "mqctl: left out " + folder.path() + ": " + why))
                    .toList();
            lines.stream().limit(MAX_PRINTED_REASONS).forEach(session().err()::println);
            if (lines.size() > MAX_PRINTED_REASONS) {
                session()
                        .err()
                        .println("mqctl: left out " + (lines.size() - MAX_PRINTED_REASONS)
                                + " more; see the files missing.txt");
            }
        }

        private List<BundleFolder> gather() throws CallException {
            Controllers controllers = session().controllers();
            BundleFolder root = new BundleFolder()
                    .add("mqctl.txt", "mqctl " + Version.current() + ", Java " + Runtime.version() + "\n");
            root.add(
                    "status.json",
                    Outcome.of(() -> ClusterStatus.ask(controllers)).render(StatusCommand::report, Format.json));
            addJson(root, "nodes", () -> NodeCommand.report("Nodes", NodeCommand.Change.members(controllers)));
            Outcome<List<GroupStatus>> groups = Outcome.of(() -> Groups.all(controllers, ""));
            root.add("groups.json", groups.render(GroupReports::list, Format.json));
            Outcome<List<Event>> events = Outcome.of(() -> Events.ask(controllers, Events.of("", ALL_EVENTS)));
            root.add("events.json", events.render(all -> EventReports.list(all, true, ZoneOffset.UTC), Format.json));
            Outcome<Report> doctor = Outcome.of(() -> Doctor.report(session()));
            root.add("doctor.json", doctor.render(Function.identity(), Format.json));
            root.add("doctor.txt", doctor.render(Function.identity(), Format.table));
            for (Path configuration : configurations) {
                addJson(root, "store-of-" + configuration.getFileName(), () -> storeOf(configuration));
            }
            List<BundleFolder> folders = new ArrayList<>(List.of(root));
            folders.addAll(ofControllers(controllers));
            folders.addAll(ofBrokers(groups, events.value().orElse(List.of())));
            return folders;
        }

        private static void addJson(BundleFolder folder, String name, Question<Report> question) {
            folder.add(name + ".json", Outcome.of(question).render(Function.identity(), Format.json));
        }

        private List<BundleFolder> ofBrokers(Outcome<List<GroupStatus>> groups, List<Event> events)
                throws CallException {
            BundleFolder parent = new BundleFolder(BrokerDiagnostics.FOLDER);
            if (groups.value().isEmpty()) {
                return List.of(parent.lacks(
                        "only the leader reaches the agents, and it has not listed the groups: " + groups.failure()));
            }
            List<GroupStatus> wanted = BrokerDiagnostics.troubledFirst(
                            groups.value().orElseThrow(), events)
                    .stream()
                    .filter(group -> selected.isEmpty() || selected.stream().anyMatch(name -> isNameOf(name, group)))
                    .toList();
            selected.stream()
                    .filter(name -> wanted.stream().noneMatch(group -> isNameOf(name, group)))
                    .forEach(name -> parent.lacks("unknown group \"" + name + "\""));
            int taken = selected.isEmpty() ? Math.min(wanted.size(), BrokerDiagnostics.MAX_GROUPS) : wanted.size();
            if (taken < wanted.size()) {
                parent.lacks(
                        "only " + taken + " of " + wanted.size() + " groups are included; select others with --group");
            }
            try {
                List<BundleFolder> folders = new ArrayList<>(List.of(parent));
                folders.addAll(new BrokerDiagnostics(
                                session().controllers(BrokerDiagnostics.RESPONSE_TAKES), BrokerDiagnostics.TIME_LIMIT)
                        .collect(wanted.subList(0, taken)));
                return folders;
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new CallException(ExitCode.FAILED, "interrupted; nothing was written");
            }
        }

        private static boolean isNameOf(String name, GroupStatus group) {
            return name.equals(group.getGroup().getBrokerName()) || name.equals(Groups.name(group.getGroup()));
        }

        private Report storeOf(Path configuration) throws CallException {
            ControllerConfig config = StoreCommand.OfConfiguration.load(configuration, session());
            return StoreCommand.Inspect.report(config, StoreImage.read(config));
        }

        /** What each controller says of itself, in a folder of its own. */
        private static List<BundleFolder> ofControllers(Controllers controllers) throws CallException {
            List<BundleFolder> folders = new ArrayList<>();
            for (Answer answer : controllers.askEach(
                    controllers.discover(),
                    () -> ClientFrame.newBuilder()
                            .setOperator(OperatorRequest.newBuilder()
                                    .setDiagnostics(DiagnosticsRequest.getDefaultInstance())))) {
                BundleFolder folder =
                        new BundleFolder(answer.endpoint().toString().replace(':', '_'));
                folders.add(folder);
                if (Controllers.isOk(answer)) {
                    answer.frame()
                            .getOperator()
                            .getDiagnostics()
                            .getTextsList()
                            .forEach(text -> folder.add(text.getName().replaceFirst("(?s).*/", ""), text.getText()));
                } else {
                    folder.lacks(answer.isThere() ? answer.frame().getStatus().getMessage() : answer.failure());
                }
            }
            return folders;
        }

        private void write(List<BundleFolder> folders) throws CallException {
            try (OutputStream out = Files.newOutputStream(Files.createFile(file, PrivateFiles.OWNER_ONLY));
                    ZipOutputStream zip = new ZipOutputStream(out, StandardCharsets.UTF_8)) {
                for (BundleFolder folder : folders) {
                    folder.writeTo(zip);
                }
            } catch (NoSuchFileException e) {
                throw new CallException(ExitCode.FAILED, "cannot write " + file + ": its directory does not exist");
            } catch (IOException e) {
                throw new CallException(ExitCode.FAILED, "cannot write " + file + ": " + e);
            }
        }
    }
}
