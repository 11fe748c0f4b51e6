package io.mqcontroller.controller.api;

import io.mqcontroller.controller.state.BrokerId;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/**
 * Adds to a group's view what a companion needs of the leader's assessment.
 *
 * @param dispensable the group accepts writes without any one of these replicas
 */
@NullMarked
public record AssessedView(RoleView view, List<BrokerId> dispensable) {}
