/**
 * Decides which expired files of the commit log stay, frees a disk that runs short, and reports the unconsumed messages that were deleted.
 *
 * <p>Threads: each class has one job of {@link io.mqcontroller.agent.retention.Retention}. Files are deleted only on the thread
 * of RocketMQ's cleaner.
 */
@NullMarked
package io.mqcontroller.agent.retention;

import org.jspecify.annotations.NullMarked;
