/**
 * Checks and repairs a broker's files before RocketMQ opens them: the commit log, and the small files beside it. It imports nothing of
 * RocketMQ, so that a command can use it without a broker.
 *
 * <p>{@link io.mqcontroller.agent.store.StoreParts} comes first, and checks that the right volumes are mounted.
 * {@link io.mqcontroller.agent.store.StoreCheck} only reads; {@link io.mqcontroller.agent.store.StoreRepair} is for the broker that is
 * about to start.
 */
package io.mqcontroller.agent.store;
