package io.mqcontroller.server.agents;

import io.mqcontroller.proto.controller.ClientFrame;
import io.mqcontroller.proto.controller.StatusCode;
import io.mqcontroller.server.port.ConnectionObserver;

/** Counts what happens on connections of agents and tools. Called on event loops: implementations return at once. */
public interface AgentObserver extends ConnectionObserver {
    /** Counts nothing. */
    AgentObserver NONE = new AgentObserver() {};

    /** A request was answered. */
    default void onRequest(ClientFrame.KindCase kind, StatusCode code) {}

    /** News of a group went to an agent, or could not: its connection was gone. */
    default void onPush(boolean sent) {}
}
