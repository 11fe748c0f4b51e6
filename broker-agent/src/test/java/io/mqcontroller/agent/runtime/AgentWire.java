package io.mqcontroller.agent.runtime;

import io.mqcontroller.agent.core.ControllerAnswer;
import io.mqcontroller.agent.core.ControllerRequest;
import io.mqcontroller.agent.core.GroupView;
import io.mqcontroller.agent.core.replica.LogExtent;
import io.mqcontroller.proto.controller.ClientFrame;
import io.mqcontroller.proto.controller.DurabilitySettings;
import io.mqcontroller.proto.controller.ServerFrame;
import org.jspecify.annotations.NullMarked;

/** Gives the simulation the agent's real {@link ControllerCodec}. */
@NullMarked
public final class AgentWire {

    private AgentWire() {}

    /** Encodes a request of a broker that reports only this about its store. */
    public static ClientFrame frame(
            AgentConfig config, LogExtent log, DurabilitySettings durability, ControllerRequest request) {
        return new ControllerCodec(config, () -> DescribedBroker.plain("", durability, log)).frame(1, request);
    }

    public static ControllerAnswer answer(ServerFrame frame) {
        return ControllerCodec.answer(frame);
    }

    public static GroupView view(io.mqcontroller.proto.controller.GroupView view) {
        return ControllerCodec.view(view);
    }
}
