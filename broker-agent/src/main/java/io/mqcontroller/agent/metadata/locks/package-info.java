/**
 * Adapts for replication the tables that say which consumer may read what: queue locks, unacknowledged FIFO messages and Lite
 * subscriptions.
 */
@NullMarked
package io.mqcontroller.agent.metadata.locks;

import org.jspecify.annotations.NullMarked;
