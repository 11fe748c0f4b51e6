package io.mqcontroller.it.suite;

import java.io.IOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Describes a class of tests by its source, because some modules are compiled after this one.
 *
 * @param path relative to the checkout
 * @param text the source of the class and of its superclasses
 * @param tests the tags of each test method, including those of the class
 */
record TestClass(Path path, String text, List<Set<String>> tests) {
    // A pattern that begins with a literal is searched much faster than one that begins with "^".
    private static final Pattern TEST = Pattern.compile("\n +@(\\w*Test|TestFactory|TestTemplate)\\b");
    private static final Pattern CLASS_TAG = Pattern.compile("\n@Tag\\(\"?([^\")]*)");
    private static final Pattern METHOD_TAG = Pattern.compile("\n +@Tag\\(\"?([^\")]*)");
    private static final Pattern SUPERCLASS = Pattern.compile("\n(?:\\w+ )*class \\w+ extends (\\w+)");
    private static final Pattern ABSTRACT = Pattern.compile("\n(public )?(abstract class|interface) ");

    static TestClass parse(Path path, String text) {
        List<String> classTags = matches(CLASS_TAG, text);
        // The formatter separates members by an empty line.
        List<Set<String>> tests = Stream.of(text.split("\n(?=\n)"))
                .filter(member -> TEST.matcher(member).find())
                .map(member -> Stream.concat(classTags.stream(), matches(METHOD_TAG, member).stream())
                        .collect(Collectors.toSet()))
                .toList();
        return new TestClass(path, text, tests);
    }

    static List<TestClass> findIn(Path checkout) throws IOException {
        Map<Path, String> sources = new TreeMap<>();
        Files.walkFileTree(checkout, new SimpleFileVisitor<>() {
            @Override
            public FileVisitResult preVisitDirectory(Path directory, BasicFileAttributes attributes) {
                return Set.of("target", "node_modules", ".git").contains(String.valueOf(directory.getFileName()))
                        ? FileVisitResult.SKIP_SUBTREE
                        : FileVisitResult.CONTINUE;
            }

            @Override
            public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) throws IOException {
                if (file.toString().matches(".*/src/test/.*\\.java")) {
                    sources.put(checkout.relativize(file), Files.readString(file));
                }
                return FileVisitResult.CONTINUE;
            }
        });
        return findIn(sources);
    }

    /** Returns the concrete classes that declare or inherit a test. */
    static List<TestClass> findIn(Map<Path, String> sources) {
        List<TestClass> found = new ArrayList<>();
        sources.forEach((path, source) -> {
            TestClass test = parse(path, withSuperclasses(path, source, sources));
            if (!test.tests().isEmpty() && !ABSTRACT.matcher(source).find()) {
                found.add(test);
            }
        });
        return found;
    }

    /** The qualified name without the base package, such as {@code it.scenario.failover.FailoverIT}. */
    String name() {
        String file = path.toString().replace("/java/io/mqcontroller/", "/java/");
        return file.substring(file.indexOf("/java/") + "/java/".length())
                .replace(".java", "")
                .replace('/', '.');
    }

    String simpleName() {
        return path.getFileName().toString().replace(".java", "");
    }

    String module() {
        return path.toString().replaceFirst("/src/test/.*", "");
    }

    boolean isUnitTest() {
        return simpleName().endsWith("Test");
    }

    boolean isProcessTest() {
        return simpleName().endsWith("IT");
    }

    /** The tags of the class and of all its methods. */
    Set<String> tags() {
        return tests.stream().flatMap(Set::stream).collect(Collectors.toCollection(TreeSet::new));
    }

    /** The suites that run at least one of its tests. The store tests and those on Kubernetes have runners of their own. */
    Set<Suite> suites() {
        if (!(isUnitTest() || isProcessTest()) || tags().contains("stores")) {
            return Set.of();
        }
        return tests.stream()
                .map(tags -> isUnitTest() ? Suite.ofUnitTest(tags) : Suite.ofProcessTest(tags))
                .collect(Collectors.toCollection(TreeSet::new));
    }

    private static String withSuperclasses(Path path, String source, Map<Path, String> sources) {
        StringBuilder text = new StringBuilder(source);
        for (String superclass : matches(SUPERCLASS, source)) {
            sources.forEach((other, itsSource) -> {
                if (!other.equals(path) && other.endsWith(superclass + ".java")) {
                    text.append('\n').append(withSuperclasses(other, itsSource, sources));
                }
            });
        }
        return text.toString();
    }

    private static List<String> matches(Pattern pattern, String text) {
        return pattern.matcher(text).results().map(match -> match.group(1)).toList();
    }
}
