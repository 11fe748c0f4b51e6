/** Runs the code that a master needs before the promotion, so that its first clients do not wait for the JVM. */
package io.mqcontroller.agent.boot.warmup;
