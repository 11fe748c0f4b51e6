/**
 * Reads configuration files of {@code key=value} lines, as RocketMQ's programs read them and as editors and people save them.
 * {@link io.mqcontroller.shared.config.Setting} defines a key.
 */
package io.mqcontroller.shared.config;
