package io.mqcontroller.agent.runtime;

import io.mqcontroller.agent.core.replica.AgentListener;

/** Prints the messages of an agent to the output of its test. */
public final class PrintingListener implements AgentListener {
    @Override
    public void info(String message) {
        System.out.println(message);
    }

    @Override
    public void warn(String message, Throwable cause) {
        System.out.println(message + (cause == null ? "" : " " + cause));
    }
}
