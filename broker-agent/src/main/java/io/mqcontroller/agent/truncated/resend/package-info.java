/** Carries truncated messages to the master, and stores them there on the thread {@code mqagent-resend}. */
package io.mqcontroller.agent.truncated.resend;
