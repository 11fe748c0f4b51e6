package io.mqcontroller.compatibility;

import io.mqcontroller.raft.compatibility.GoldenFiles;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Checks the names and severities of the Prometheus rules, by which users route and silence alerts. */
class AlertsGoldenTest {
    @Test
    void rulesKeepTheirNamesAndSeverities() throws IOException {
        List<String> facts = new ArrayList<>();
        for (String file : List.of("rules.yml", "rocketmq-names-rules.yml")) {
            Tree.read(Path.of("../conf/prometheus", file)).get("groups").items().stream()
                    .flatMap(group -> group.get("rules").items().stream())
                    .forEach(rule -> facts.add(file + ": " + describe(rule)));
        }
        GoldenFiles.assertCompatible("alerts", facts);
    }

    private static String describe(Tree rule) {
        return rule.get("alert").exists()
                ? "alert " + rule.get("alert") + " severity="
                        + rule.get("labels").get("severity")
                : "record " + rule.get("record");
    }
}
