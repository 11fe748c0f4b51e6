/**
 * Makes the consume queues and the key index of a starting store agree with its commit log, from the
 * {@link io.mqcontroller.agent.queues.recover.RecoveryPoint} on. Also keeps the checkpoint that names that point.
 */
package io.mqcontroller.agent.queues.recover;
