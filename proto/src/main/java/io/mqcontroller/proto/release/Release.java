package io.mqcontroller.proto.release;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/**
 * States what this release is compatible with: the newest storage format that it reads, and its oldest peer. Formats are ordered, and
 * a release reads all up to its newest.
 */
@NullMarked
public final class Release {
    /** The newest format of the controllers' records and snapshots. It is written only when every member reads it. */
    public static final int NEWEST_FORMAT = 9;

    /** The oldest release of a controller, an agent or {@code mqctl} that may run beside this one. */
    public static final String OLDEST_PEER = "0.7.0";

    /** The newest format of {@link #OLDEST_PEER}. Every member reads it, so it may always be written. */
    public static final int OLDEST_PEER_FORMAT = 8;

    private static final Pattern NUMBERED = Pattern.compile("\\d{1,4}\\.\\d{1,4}\\.\\d{1,4}(?!\\d)");

    private Release() {}

    /**
     * Returns why a peer is rejected, if its version proves it older than {@link #OLDEST_PEER}. A version without a number proves
     * nothing: a companion sends its role instead, and a controller hides its version from unauthenticated clients.
     *
     * @param peer the subject of the message, such as {@code the agent}
     */
    public static Optional<String> rejectionOf(String peer, String version) {
        Matcher number = NUMBERED.matcher(version);
        if (!number.lookingAt() || rank(number.group()) >= rank(OLDEST_PEER)) {
            return Optional.empty();
        }
        // All releases before 0.3.0 report 0.1.0-SNAPSHOT.
        String release = number.group().equals("0.1.0") ? "a release before 0.3.0" : number.group();
        return Optional.of(rejection(peer, release));
    }

    /** Returns the message for a peer that is proven too old by something else than its version. */
    public static String rejectionOfUnknownRelease(String peer) {
        return rejection(peer, "an older release");
    }

    private static String rejection(String peer, String release) {
        return peer + " runs " + release + ", but " + OLDEST_PEER + " or later is needed; first upgrade to "
                + OLDEST_PEER + " by rolling restarts, or stop everything and start the new release on the same data";
    }

    private static long rank(String version) {
        long rank = 0;
        for (String part : version.split("\\.", -1)) {
            rank = rank * 10_000 + Integer.parseInt(part);
        }
        return rank;
    }
}
