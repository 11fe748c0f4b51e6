/**
 * Decisions, one class each: from the newest state and the liveness of the replicas to the records to replicate; and
 * the policies by which candidates for master are ranked.
 *
 * <p>Pure: no thread, no clock, no I/O. Imports {@code java.*}, {@code state} and the immutable protobuf messages.
 */
package io.mqcontroller.controller.decide;
