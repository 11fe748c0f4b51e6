package io.mqcontroller.controller.config;

import io.mqcontroller.raft.compatibility.GoldenFiles;
import io.mqcontroller.shared.config.Setting;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks the controller's keys with their defaults, written as in a configuration file. */
@NullMarked
class ConfigurationGoldenTest {
    /** No other key may become required. */
    private static final Map<String, String> MINIMAL = Map.of(
            "MQCONTROLLER_controllerDLegerGroup", "group1",
            "MQCONTROLLER_controllerDLegerPeers", "n0-127.0.0.1:9877",
            "MQCONTROLLER_controllerDLegerSelfId", "n0");

    private static final Pattern CHOICE = Pattern.compile("\\w+(, \\w+)* or \\w+");

    @Test
    void keysKeepTheirDefaults(@TempDir Path home) throws InvalidConfigException {
        LiveConfig effective =
                ConfigLoader.load(Optional.empty(), MINIMAL, home.toString()).live();

        List<String> facts = new ArrayList<>();
        for (Setting<?> setting : Settings.ALL) {
            String key = setting.name();
            String value = effective.text(key).orElse("").replace(home.toString(), "${user.home}");
            facts.add((key + " = " + value).strip());
            if (setting.changeable()) {
                facts.add(key + " can be changed at run time");
            }
            if (CHOICE.matcher(setting.type().range()).matches()) {
                Stream.of(setting.type().range().split(", | or "))
                        .forEach(choice -> facts.add(key + " accepts " + choice));
            }
        }
        GoldenFiles.assertCompatible("controller-configuration", facts);
    }
}
