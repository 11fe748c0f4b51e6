package io.mqcontroller.mqctl.config;

import io.mqcontroller.controller.config.ConfigImport;
import io.mqcontroller.controller.config.ConfigLoader;
import io.mqcontroller.controller.config.InvalidConfigException;
import io.mqcontroller.mqctl.client.CommandGroup;
import io.mqcontroller.mqctl.client.SessionCommand;
import io.mqcontroller.mqctl.report.Cell;
import io.mqcontroller.mqctl.report.Cell.Tone;
import io.mqcontroller.mqctl.report.Report;
import io.mqcontroller.mqctl.report.Table;
import io.mqcontroller.wire.client.CallException;
import io.mqcontroller.wire.client.Controllers;
import io.mqcontroller.wire.client.Controllers.Answer;
import io.mqcontroller.wire.client.ExitCode;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code mqctl config}: checks configuration files, and compares those in force. */
@Command(
        name = "config",
        subcommands = {
            ConfigCommand.Check.class,
            ConfigShowCommand.class,
            ConfigCommand.Import.class,
            ConfigCommand.Diff.class,
            ConfigSetCommand.class,
            ConfigUnsetCommand.class
        },
        description = "Shows and changes the settings of controllers and brokers, and validates configuration files.")
public final class ConfigCommand extends CommandGroup {
    @Command(
            name = "check",
            description = {
                "Validates configuration files as mqcontroller does at startup, and reports all errors. Does not"
                        + " contact a controller.",
                "Exit codes: 0 all files are valid, 1 a file is invalid."
            })
    static final class Check extends SessionCommand {

        @Parameters(paramLabel = "FILE", arity = "1..*", description = "A controller configuration file.")
        private List<Path> files = List.of();

        @Override
        public Integer call() {
            Report report = new Report("ConfigCheck");
            Table table = new Table("FILE", "MISTAKE");
            List<Object> fields = new ArrayList<>();
            boolean allRight = true;
            for (Path file : files) {
                List<String> notes = new ArrayList<>();
                List<String> mistakes = mistakesOf(file, notes);
                allRight &= mistakes.isEmpty();
                mistakes.forEach(mistake -> table.row(file, mistake));
                report.line(
                        file + (mistakes.isEmpty() ? ": OK" : ": wrong"), mistakes.isEmpty() ? Tone.GOOD : Tone.BAD);
                mistakes.forEach(mistake -> report.line("  " + mistake));
                notes.forEach(note -> report.line("  " + note));
                fields.add(Report.object(
                        "file", file.toString(), "valid", mistakes.isEmpty(), "mistakes", mistakes, "notes", notes));
            }
            report.field("files", fields);
            session().print(session().isForScripts() ? report.table(table) : report);
            return (allRight ? ExitCode.OK : ExitCode.FAILED).number();
        }

        /** @param notes gets what is not wrong but sets nothing */
        private List<String> mistakesOf(Path file, List<String> notes) {
            try {
                ConfigLoader.load(
                                Optional.of(file),
                                session().environment(),
                                session().userHome())
                        .notices()
                        .forEach(notice -> notes.add(notice.details()));
                return List.of();
            } catch (InvalidConfigException e) {
                return e.mistakes();
            }
        }
    }

    @Command(
            name = "import",
            description = {
                "Converts a configuration file of RocketMQ's controller (DLedger or jRaft), and prints the result.",
                "Explains each key on standard error. Does not contact a controller, and changes nothing."
            })
    static final class Import extends SessionCommand {

        @Parameters(paramLabel = "FILE", description = "A configuration file of RocketMQ's controller.")
        private Path file;

        @Override
        public Integer call() throws CallException {
            SortedMap<String, String> values;
            SortedMap<String, String> explained;
            try {
                values = ConfigImport.of(file);
                explained = ConfigImport.explain(file);
            } catch (InvalidConfigException e) {
                throw new CallException(ExitCode.USAGE, e.getMessage());
            }
            Report report = new Report("ConfigImport").field("values", values);
            values.forEach((name, text) -> report.line(name + " = " + text));
            report.field("keys", explained);
            // Not among the lines, which make a file.
            explained.forEach((name, what) -> session().err().println("# " + name + ": " + what));
            session().print(report);
            return ExitCode.OK.number();
        }
    }

    @Command(
            name = "diff",
            description = {
                "Shows the keys whose effective values differ between the controllers, or from a file.",
                "Exit codes: 0 no value differs, 1 some values differ."
            })
    static final class Diff extends SessionCommand {
        /** What is to be different. */
        private static final Set<String> OWN = Set.of("controllerDLegerSelfId", "controllerInitialClusterState");

        private static final Set<String> PEER_LISTS = Set.of("controllerDLegerPeers", "controllerAdvertisedPeers");

        @Option(
                names = {"-f", "--file"},
                paramLabel = "FILE",
                description = "Also compare with this file.")
        private Path file;

        @Option(
                names = "--ignore",
                paramLabel = "KEY",
                split = ",",
                description = "Keys that are meant to differ, such as the ports of controllers on one host.")
        private List<String> ignored = List.of();

        @Override
        public Integer call() throws CallException {
            Map<String, Map<String, String>> all = new LinkedHashMap<>();
            if (file != null) {
                all.put(file.getFileName().toString(), ofFile());
            }
            all.putAll(inForce(session().controllers()));
            Report report = report(all);
            session().print(report);
            return (differing(all).isEmpty() ? ExitCode.OK : ExitCode.FAILED).number();
        }

        private Map<String, String> ofFile() throws CallException {
            try {
                Map<String, String> values = new TreeMap<>();
                ConfigLoader.load(Optional.of(file), Map.of(), session().userHome())
                        .live()
                        .effectiveProperties()
                        .lines()
                        .forEach(line -> values.put(
                                line.substring(0, line.indexOf('=')), line.substring(line.indexOf('=') + 1)));
                return values;
            } catch (InvalidConfigException e) {
                throw new CallException(ExitCode.USAGE, e.getMessage());
            }
        }

        static Map<String, Map<String, String>> inForce(Controllers controllers) throws CallException {
            Map<String, Map<String, String>> all = new LinkedHashMap<>();
            List<String> failures = new ArrayList<>();
            for (Answer answer : controllers.askEach(controllers.discover(), ConfigInForce::request)) {
                if (Controllers.isOk(answer)) {
                    Map<String, String> values = ConfigInForce.of(answer.frame());
                    all.put(
                            values.getOrDefault(
                                    "controllerDLegerSelfId", answer.endpoint().toString()),
                            values);
                } else {
                    failures.add(answer.endpoint() + ": "
                            + (answer.isThere() ? answer.frame().getStatus().getMessage() : answer.failure()));
                }
            }
            if (!failures.isEmpty()) {
                throw new CallException(
                        ExitCode.UNAVAILABLE, "cannot read the configuration of every controller: " + failures);
            }
            return all;
        }

        private List<String> differing(Map<String, Map<String, String>> all) {
            Set<String> keys = new TreeSet<>();
            all.values().forEach(values -> keys.addAll(values.keySet()));
            keys.removeAll(OWN);
            ignored.forEach(keys::remove);
            return keys.stream()
                    .filter(key -> differ(
                            key,
                            all.values().stream()
                                    .map(values -> comparable(values, key))
                                    .distinct()
                                    .toList()))
                    .toList();
        }

        /** Controllers keep their lists of peers when another one is replaced, so only two addresses for one id are a difference there. */
        private static boolean differ(String key, List<String> values) {
            if (!PEER_LISTS.contains(key) || values.contains("")) {
                return values.size() > 1;
            }
            List<String> peers = values.stream()
                    .flatMap(list -> Stream.of(list.split(";")))
                    .map(String::strip)
                    .distinct()
                    .toList();
            return peers.stream()
                            .map(peer -> peer.replaceFirst("-.*", ""))
                            .distinct()
                            .count()
                    < peers.size();
        }

        /** {@code mqctl security} puts each controller's files into a directory with its id. */
        private static String comparable(Map<String, String> values, String key) {
            return values.getOrDefault(key, "")
                    .replace("/controller-" + values.get("controllerDLegerSelfId") + "/", "/controller-ID/");
        }

        private Report report(Map<String, Map<String, String>> all) {
            List<String> heads = new ArrayList<>(List.of("KEY"));
            heads.addAll(all.keySet());
            Table table = new Table(heads.toArray(new String[0]));
            List<Object> fields = new ArrayList<>();
            List<String> keys = differing(all);
            for (String key : keys) {
                List<Object> row = new ArrayList<>(List.of(Cell.of(key)));
                Map<String, Object> values = new LinkedHashMap<>();
                all.forEach((name, its) -> {
                    row.add(its.getOrDefault(key, "-"));
                    values.put(name, its.get(key));
                });
                table.row(row.toArray());
                fields.add(Report.object("key", key, "values", values));
            }
            Report report =
                    new Report("ConfigDifferences").field("differences", fields).table(table);
            return keys.isEmpty() ? report.line("All values are the same.", Tone.GOOD) : report;
        }
    }
}
