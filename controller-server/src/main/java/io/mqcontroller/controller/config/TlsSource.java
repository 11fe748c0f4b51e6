package io.mqcontroller.controller.config;

import io.mqcontroller.controller.config.EffectiveValues.Value;
import io.mqcontroller.shared.config.ConfigFile;
import io.mqcontroller.shared.config.Setting;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Reads the settings of TLS, now and again later: those of {@code tls.config.file} may change while the controller runs.
 * Settings that say different things in two places are refused: whoever changed one of them would believe that it counts.
 */
public final class TlsSource {
    private final EffectiveValues given;

    /** @param given what the configuration, the environment and the Java options say */
    TlsSource(EffectiveValues given) {
        this.given = given;
    }

    /** The file that may change. */
    public Path file() {
        return given.get(SecuritySettings.TLS_FILE);
    }

    /**
     * Reads the settings as they are now.
     *
     * @throws InvalidConfigException if something in them is wrong
     */
    public TlsSettings read() throws InvalidConfigException {
        try {
            return TlsSettings.of(effective());
        } catch (IllegalArgumentException e) {
            throw new InvalidConfigException(List.of(String.valueOf(e.getMessage())));
        }
    }

    /** The given values with those of the file. */
    EffectiveValues effective() throws InvalidConfigException {
        Path file = file();
        if (!Files.exists(file)) {
            if (file.toString().equals(SecuritySettings.TLS_FILE.defaultText())) {
                return given;
            }
            throw new InvalidConfigException(List.of("tls.config.file=" + file + ": there is no such file"));
        }
        ConfigFile read;
        try {
            read = ConfigFile.read(file);
        } catch (IOException | IllegalArgumentException e) {
            throw new InvalidConfigException(List.of(file + " (tls.config.file): cannot be read: " + e.getMessage()));
        }
        List<String> mistakes = new ArrayList<>();
        EffectiveValues values = given;
        for (Setting<?> setting : SecuritySettings.TLS) {
            String text = Optional.ofNullable(read.values().get(setting.name())).orElse("");
            if (!text.isEmpty()) {
                mistake(setting, text, file).ifPresent(mistakes::add);
                values = values.with(setting.name(), new Value(text, "file " + file));
            }
        }
        if (!mistakes.isEmpty()) {
            throw new InvalidConfigException(mistakes);
        }
        return values;
    }

    private Optional<String> mistake(Setting<?> setting, String text, Path file) {
        if (!given.isDefault(setting) && !given.text(setting.name()).equals(text)) {
            return Optional.of(contradiction(setting, given.value(setting), new Value(text, "file " + file)));
        }
        try {
            setting.type().parse(text);
            return Optional.empty();
        } catch (IllegalArgumentException e) {
            return Optional.of(setting.name() + "=" + setting.shown(text) + " (file " + file + "): " + e.getMessage());
        }
    }

    static String contradiction(Setting<?> setting, Value one, Value other) {
        return setting.name() + " is " + setting.shown(one.text()) + " in " + one.origin() + ", and "
                + setting.shown(other.text()) + " in " + other.origin() + ": set it in only one place";
    }
}
