package io.mqcontroller.agent.core.replica;

/** Receives the agent's messages for people. Called from any of its threads; must not block. */
public interface AgentListener {
    /** Something that an operator wants to find in the log: a role, a fencing, a connection. */
    void info(String message);

    /** Something did not work; what happens now is part of the message. */
    void warn(String message, Throwable cause);
}
