/**
 * Keeps the timer wheel equal on all replicas, recovers it after a crash, and delivers each timed message by the master's present clock.
 */
@NullMarked
package io.mqcontroller.agent.services.timer;

import org.jspecify.annotations.NullMarked;
