/**
 * Counts, reports, exports and resends the messages that a replica has truncated and saved. {@link
 * io.mqcontroller.agent.truncated.TruncationService} is the entry point, and its thread owns the files. Imports nothing of RocketMQ.
 */
package io.mqcontroller.agent.truncated;
