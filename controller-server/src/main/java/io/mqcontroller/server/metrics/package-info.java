/**
 * Metrics of all parts, under this project's names and under RocketMQ's.
 *
 * <p>Implements the observers of other parts, so that those know no metrics library; the methods run on those parts'
 * threads and only count. The metrics of groups come from the controller's view. Imports Micrometer,
 * {@code http}, {@code raft.node}, and the observers of {@code controller},
 * {@code agents} and {@code remoting}.
 */
package io.mqcontroller.server.metrics;
