package io.mqcontroller.server.agents;

import io.mqcontroller.proto.frame.FrameFormat;
import io.mqcontroller.server.port.ConnectionSettings;

/**
 * Limits of a connection of an agent or a tool.
 *
 * @param connection limits that every protocol has
 * @param maxFrameBytes of the payload of a frame from the other side; what agents say is short
 * @param maxSlaves that a heartbeat may tell of
 */
public record AgentSettings(ConnectionSettings connection, int maxFrameBytes, int maxSlaves) {
    public static final AgentSettings DEFAULT = new AgentSettings(
            new ConnectionSettings(5_000, 120_000, 10_000, 64), FrameFormat.MAX_FIRST_PAYLOAD_BYTES, 256);

    public AgentSettings {
        if (maxFrameBytes < 1 || maxSlaves < 0) {
            throw new IllegalArgumentException("maxFrameBytes must be 1 or more, maxSlaves 0 or more");
        }
    }

    public AgentSettings withIdleTimeoutMs(long timeoutMs) {
        return new AgentSettings(connection.withIdleTimeoutMs(timeoutMs), maxFrameBytes, maxSlaves);
    }
}
