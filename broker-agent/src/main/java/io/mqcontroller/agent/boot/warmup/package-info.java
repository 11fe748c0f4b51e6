/** Prepares the code of a role change in advance, so that clients do not wait for the JVM. */
package io.mqcontroller.agent.boot.warmup;
