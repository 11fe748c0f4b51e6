/**
 * Reads the command line and {@code broker.conf} of {@code mqbroker} into the configuration objects of RocketMQ.
 *
 * <p>Threads: the main thread, before the broker starts.
 */
package io.mqcontroller.agent.config;
