package io.mqcontroller.wire;

import io.mqcontroller.controller.state.Unfitness;
import io.mqcontroller.controller.state.Unfitness.Code;
import io.mqcontroller.proto.controller.ReplicaDetails;
import io.mqcontroller.proto.controller.UnfitCode;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/**
 * Reads a replica's unfitness from a message. Agents and leaders up to 0.6.0 send only a text, so this class derives the codes on which
 * decisions depend from their sentences. No other class interprets such a text.
 */
@NullMarked
public final class UnfitnessReader {
    private static final String RELEASED_LOG_FOREIGN = "its commit log has another history than its master's";
    private static final Pattern RELEASED_READ_ONLY =
            Pattern.compile("the brokerPermission of replica \\d+ forbids writes");

    private UnfitnessReader() {}

    public static Optional<Unfitness> read(ReplicaDetails replica) {
        return read(replica.getUnfitCode(), replica.getUnfit());
    }

    /** Returns empty for a fit replica, which has no text. */
    public static Optional<Unfitness> read(UnfitCode sent, String text) {
        if (text.isEmpty()) {
            return Optional.empty();
        }
        Code code = switch (sent) {
            case UNFIT_UNSPECIFIED -> ofReleasedText(text);
            case UNRECOGNIZED -> Code.OTHER;
            default -> Code.valueOf(sent.name().substring("UNFIT_".length()));
        };
        return code.because(text);
    }

    private static Code ofReleasedText(String text) {
        if (text.contains(RELEASED_LOG_FOREIGN)) {
            return Code.LOG_FOREIGN;
        }
        return RELEASED_READ_ONLY.matcher(text).matches() ? Code.READ_ONLY : Code.OTHER;
    }
}
