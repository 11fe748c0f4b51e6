package io.mqcontroller.controller.api;

import io.mqcontroller.controller.state.GroupProblem;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/** Puts a problem into words. The loop cannot do that itself, because it takes the configuration and the wall clock. */
@FunctionalInterface
@NullMarked
public interface ProblemExplainer {

    /** For a caller that reads no problems. */
    ProblemExplainer NONE = problem -> Optional.empty();

    /** Empty if it does not count as a problem. */
    Optional<io.mqcontroller.proto.controller.GroupProblem> explain(GroupProblem problem);
}
