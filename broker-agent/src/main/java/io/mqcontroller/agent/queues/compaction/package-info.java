/**
 * Keeps the compaction logs of a slave equal to its master's. A compacted topic is served from these logs, which outlive the commit
 * log. {@link io.mqcontroller.agent.queues.compaction.CompactedTopics} is the entry point.
 *
 * <p>Each replica compacts on its own, so two logs are equal if they hold the same latest message of each key. They are not compared
 * message by message. A log is complete if it began with its queue or as a copy of a master's log, and has missed no offset since.
 *
 * <p>Threads: RocketMQ's dispatcher appends, its compaction threads compact, and a slave copies on one thread for each master that it
 * follows.
 */
package io.mqcontroller.agent.queues.compaction;
