package io.mqcontroller.server.console;

import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/** Lists the calls of the console's API that the leader answers. */
@NullMarked
enum Route {
    STATE,
    GROUP,
    PLACES,
    DRAIN_FORECAST,
    SWITCH_OVER,
    ELECT,
    DRAIN,
    UNDRAIN,
    PAUSE,
    RESUME;

    /** The path below {@code /api/v1/}. */
    String path() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    boolean isAction() {
        return this != STATE && this != GROUP && this != PLACES && this != DRAIN_FORECAST;
    }

    /** Returns empty for a path that only a newer follower knows. */
    static Optional<Route> at(String path) {
        return Arrays.stream(values())
                .filter(route -> route.path().equals(path))
                .findFirst();
    }
}
