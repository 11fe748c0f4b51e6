/**
 * Checks by class files, without loading a class, that compiled code will find what it needs in a library. Knows nothing about
 * RocketMQ. Names are in the JVM's internal form ({@code java/lang/Thread}).
 *
 * <p>Threads: one, the caller's.
 */
package io.mqcontroller.agent.compat.linkage;
