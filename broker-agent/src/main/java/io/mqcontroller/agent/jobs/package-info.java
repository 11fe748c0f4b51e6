/**
 * Runs the agent's background work. {@link io.mqcontroller.agent.jobs.JobKind} lists all of it. Repeated work is a {@link
 * io.mqcontroller.agent.jobs.Job}, work that must keep its order goes through a {@link io.mqcontroller.agent.jobs.TaskQueue}, and a thread
 * that has to wait for a condition uses {@link io.mqcontroller.agent.jobs.Wait}. No other package creates a thread or sleeps.
 */
@NullMarked
package io.mqcontroller.agent.jobs;

import org.jspecify.annotations.NullMarked;
