package io.mqcontroller.it.scenario.examples;

import io.mqcontroller.it.process.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Reads the code snippets and the recommended settings of the page for application developers. */
record ApplicationsPage(String markdown) {
    static final String ENGLISH = "applications.md";
    static final String CHINESE = "zh-CN/applications.md";

    private static final Pattern SNIPPET = Pattern.compile("(?s)```(?:java|xml|yaml)\n(.*?)```");
    private static final Pattern SETTING = Pattern.compile("(?m)^\\| `([\\w.]+)` \\| (\\d+) \\|");

    static ApplicationsPage read(String name) throws IOException {
        return new ApplicationsPage(Files.readString(Checkout.root().resolve("docs/" + name)));
    }

    List<String> snippets() {
        return SNIPPET.matcher(markdown).results().map(block -> block.group(1)).toList();
    }

    Map<String, String> settings() {
        return SETTING.matcher(markdown).results().collect(Collectors.toMap(row -> row.group(1), row -> row.group(2)));
    }
}
