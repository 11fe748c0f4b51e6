package io.mqcontroller.compatibility;

import io.mqcontroller.controller.history.EventCause;
import io.mqcontroller.controller.state.GroupProblem;
import io.mqcontroller.controller.state.Observed;
import io.mqcontroller.proto.controller.EventKind;
import io.mqcontroller.raft.compatibility.GoldenFiles;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Checks names that scripts depend on and that no single class lists: launchers, environment variables, errors and events. */
class NamesGoldenTest {
    private static final Path BIN = Path.of("../bin");

    @Test
    void launchersKeepTheirVariablesAndWords() throws IOException {
        List<String> facts = new ArrayList<>();
        try (Stream<Path> files = Files.list(BIN)) {
            for (Path file : files.toList()) {
                if (Files.readString(file).startsWith("#!")) {
                    String name = "bin/" + file.getFileName();
                    facts.add(name + " exists");
                    matches("\\$\\{?(_?[A-Z][A-Z_]+)", withSourcedFiles(file))
                            .forEach(variable -> facts.add(name + " reads " + variable));
                }
            }
        }
        // The other launchers pass their arguments to a Java program.
        for (String name : List.of("mqshutdown", "quickstart")) {
            matches("(?m)^ +([a-z |-]+)\\)", script(BIN.resolve(name)))
                    .flatMap(labels -> Stream.of(labels.split(" \\| ")))
                    .forEach(word -> facts.add("bin/" + name + " accepts " + word));
        }
        GoldenFiles.assertCompatible("launchers", facts);
    }

    @Test
    void programsKeepTheirVariablesAndLogEvents() throws IOException {
        String code = mainCode();
        GoldenFiles.assertCompatible(
                "environment-variables",
                matches("environment(?:\\(\\))?\\s*\\.get\\w*\\(\\s*\"([A-Z_]+)\"", code)
                        .toList());
        Set<String> documented = wordsOfUserDocs();
        GoldenFiles.assertCompatible(
                "log-events",
                matches("event=([a-z_]+)", code).filter(documented::contains).toList());
    }

    /** {@code ErrorsPageTest} ensures that the page lists exactly the names in the code. */
    @Test
    void errorsKeepTheirNames() throws IOException {
        String page = Files.readString(Path.of("../docs/errors.md"));
        GoldenFiles.assertCompatible(
                "errors",
                matches("(?m)^\\| (`[^|]+)\\|", page)
                        .flatMap(cell -> matches("`([A-Z_]+)`", cell))
                        .toList());
    }

    @Test
    void historyEventsAndProblemsKeepTheirNames() {
        List<String> facts = new ArrayList<>();
        Stream.of(EventKind.values())
                .filter(kind -> kind != EventKind.UNRECOGNIZED && kind.getNumber() > 0)
                .forEach(kind -> facts.add("event " + kind.name()));
        Stream.of(EventCause.values()).forEach(code -> facts.add("cause " + code.name()));
        Stream.of(Observed.values()).forEach(code -> facts.add("observed " + code.name()));
        Stream.of(GroupProblem.Reason.values()).forEach(reason -> facts.add("problem " + reason.name()));
        GoldenFiles.assertCompatible("events-and-problems", facts);
    }

    private static String withSourcedFiles(Path launcher) throws IOException {
        StringBuilder text = new StringBuilder(script(launcher));
        for (String sourced :
                matches("(?m)^\\. \"\\$home/bin/(.+)\"", text.toString()).toList()) {
            text.append('\n').append(script(BIN.resolve(sourced)));
        }
        return text.toString();
    }

    private static String script(Path file) throws IOException {
        return withoutComments(file, "#");
    }

    private static Set<String> wordsOfUserDocs() throws IOException {
        Set<String> words = new HashSet<>();
        for (String directory : List.of("../docs", "../docs/runbooks")) {
            try (DirectoryStream<Path> pages = Files.newDirectoryStream(Path.of(directory), "*.md")) {
                for (Path page : pages) {
                    matches("(\\w+)", Files.readString(page)).forEach(words::add);
                }
            }
        }
        return words;
    }

    private static String mainCode() throws IOException {
        StringBuilder code = new StringBuilder();
        for (String module : List.of("proto", "raft", "controller-server", "broker-agent")) {
            try (Stream<Path> files = Files.walk(Path.of("..", module, "src/main/java"))) {
                for (Path file : files.filter(Files::isRegularFile).toList()) {
                    code.append(withoutComments(file, "/", "*"));
                }
            }
        }
        return code.toString();
    }

    /** A name that is left only in a comment must not count. */
    private static String withoutComments(Path file, String... markers) throws IOException {
        return Files.readAllLines(file).stream()
                .filter(line -> Stream.of(markers).noneMatch(line.stripLeading()::startsWith))
                .collect(Collectors.joining("\n"));
    }

    private static Stream<String> matches(String regex, String text) {
        return Pattern.compile(regex).matcher(text).results().map(match -> match.group(1));
    }
}
