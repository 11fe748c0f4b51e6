package io.mqcontroller.controller.api;

import io.mqcontroller.controller.state.BrokerId;
import io.mqcontroller.controller.state.GroupKey;

/** State of a replica's log, as its agent reports it. */
public record LogView(GroupKey group, BrokerId id, long differences, boolean damaged) {}
