package io.mqcontroller.controller.api;

import io.mqcontroller.controller.decide.Servers;
import org.jspecify.annotations.NullMarked;

/** Holds all that the leader knows about the cluster's processes. It is immutable, so another thread can list the machines from it. */
@NullMarked
public record ClusterSurvey(ControllerView view, Servers servers) {}
