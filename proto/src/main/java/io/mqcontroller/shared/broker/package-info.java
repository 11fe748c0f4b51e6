/**
 * Knows the files and settings of a broker, for its agent and for the commands that run on its machine.
 * {@link io.mqcontroller.shared.broker.BrokerConf} reads {@code broker.conf}, and {@link io.mqcontroller.shared.broker.StoreFiles} is the
 * layout of the store that it names. Only the lock of a store and its rebuild write.
 */
package io.mqcontroller.shared.broker;
