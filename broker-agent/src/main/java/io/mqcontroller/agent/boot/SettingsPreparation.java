package io.mqcontroller.agent.boot;

import io.mqcontroller.agent.config.BrokerSettings;
import io.mqcontroller.agent.config.CentralOverlay;
import io.mqcontroller.agent.config.CentralSettingsFile;
import io.mqcontroller.agent.runtime.ControllerAccess;
import io.mqcontroller.agent.runtime.Controllers;
import io.mqcontroller.agent.runtime.SettingsFetch;
import io.mqcontroller.proto.controller.CentralSettings;
import io.mqcontroller.proto.controller.CentralSettingsRequest;
import java.io.IOException;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;

/**
 * Finds the central settings with which a broker starts. It writes nothing.
 *
 * @param file the configuration without them
 * @param say tells the operator
 */
@NullMarked
record SettingsPreparation(BrokerSettings file, Consumer<String> say) {
    /** Only a controller that neither responds nor refuses the connection makes a start wait. */
    private static final long FETCH_WITHIN_MS = 3_000;

    /**
     * What a start has found.
     *
     * @param stored what the store holds, which may be older
     */
    record Found(CentralOverlay overlay, CentralSettings stored) {}

    /** Uses the stored copy, which a running broker keeps current. It asks no controller, so it needs no credentials. */
    CentralOverlay preview() {
        try {
            return overlayOf(CentralSettingsFile.of(file).read());
        } catch (IOException e) {
            say.accept("the central settings are left out, and a start would need them from the controllers: "
                    + e.getMessage());
            return overlayOf(CentralSettings.getDefaultInstance());
        }
    }

    /** Needs the store's lock, so that the previous process has written its last copy. */
    Found prepare(ControllerAccess login) throws StartFailure {
        CentralSettingsFile copy = CentralSettingsFile.of(file);
        CentralSettings stored = CentralSettings.getDefaultInstance();
        Optional<String> damage = Optional.empty();
        try {
            stored = copy.read();
        } catch (IOException e) {
            damage = Optional.of(String.valueOf(e.getMessage()));
        }
        SettingsFetch.Result fetched = SettingsFetch.run(
                Controllers.of(file.properties()),
                login,
                CentralSettingsRequest.newBuilder()
                        .setGroup(copy.group())
                        .setRevision(stored.getRevision())
                        .build(),
                FETCH_WITHIN_MS);
        if (damage.isPresent() && fetched.newer().isEmpty()) {
            throw new StartFailure(damage.get() + ", and no controller has sent the central settings that it held."
                    + " Start the controllers, or copy that file from another replica of the group. If you delete it,"
                    + " the broker starts with " + file.file() + " alone, whose retention or durability may be weaker");
        }
        damage.ifPresent(cause -> say.accept(cause + "; using the central settings of the controllers"));
        if (!fetched.confirmed() && stored.getSettingsCount() > 0) {
            say.accept("no controller has confirmed the central settings; using those in " + copy.path());
        }
        CentralOverlay overlay = overlayOf(fetched.newer().orElse(stored));
        overlay.describe().forEach(say);
        return new Found(overlay, stored);
    }

    /** Also tells the notices that only the central settings cause. */
    private CentralOverlay overlayOf(CentralSettings central) {
        CentralOverlay overlay = CentralOverlay.of(file, central);
        overlay.settings().notices().stream()
                .filter(notice -> !file.notices().contains(notice))
                .forEach(say);
        return overlay;
    }
}
