package io.mqcontroller.wire;

import io.mqcontroller.controller.state.Unfitness;
import io.mqcontroller.controller.state.Unfitness.Code;
import io.mqcontroller.proto.controller.ReplicaStatus;
import io.mqcontroller.proto.controller.UnfitCode;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/** Reads a replica's unfitness from a message. Decisions depend on its code alone; its text is for people. */
@NullMarked
public final class UnfitnessReader {
    private UnfitnessReader() {}

    public static Optional<Unfitness> read(ReplicaStatus replica) {
        return read(replica.getUnfitCode(), replica.getUnfit());
    }

    /** Returns empty for a fit replica, which has no text. */
    public static Optional<Unfitness> read(UnfitCode sent, String text) {
        if (text.isEmpty()) {
            return Optional.empty();
        }
        Code code = switch (sent) {
            case UNFIT_UNSPECIFIED, UNRECOGNIZED -> Code.OTHER;
            default -> Code.valueOf(sent.name().substring("UNFIT_".length()));
        };
        return code.because(text);
    }
}
