/**
 * Configuration files: {@code key=value} lines, as RocketMQ's programs read them and as editors and people save them.
 *
 * <p>{@link io.mqcontroller.proto.config.Setting} defines a key. {@link io.mqcontroller.proto.config.BrokerConf} also reads the broker store that its file names, whose layout is {@link
 * io.mqcontroller.proto.config.StoreFiles}. {@link io.mqcontroller.proto.config.RoleUri} reads the role in a certificate.
 * {@link io.mqcontroller.proto.config.Plural} words counts in the messages of all programs. Only the lock of a store and its rebuild write.
 * Imports the JDK alone.
 */
package io.mqcontroller.proto.config;
