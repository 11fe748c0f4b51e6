/**
 * The event history for operators: elections, SyncStateSets, replicas, controllers and operations, with their causes.
 *
 * <p>The history is a function of the Raft log. {@link io.mqcontroller.controller.history.RecordEvents} derives it on every member from
 * the committed records and their notes. The leader writes these notes through {@link io.mqcontroller.controller.history.NoteWriter}.
 *
 * <p>Owned by the controller loop, except for {@code EventHistory} and {@code OperatorActions}, which any thread may use. Imports {@code
 * state}, {@code decide}, {@code liveness}, {@code replication}, {@code api}, and the Raft library's value types.
 */
@NullMarked
package io.mqcontroller.controller.history;

import org.jspecify.annotations.NullMarked;
