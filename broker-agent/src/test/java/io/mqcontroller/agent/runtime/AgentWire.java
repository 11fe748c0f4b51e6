package io.mqcontroller.agent.runtime;

import io.mqcontroller.agent.core.ControllerAnswer;
import io.mqcontroller.agent.core.ControllerRequest;
import io.mqcontroller.agent.core.GroupView;
import io.mqcontroller.agent.spi.BrokerReplica;
import io.mqcontroller.agent.spi.Durability;
import io.mqcontroller.agent.spi.LogExtent;
import io.mqcontroller.proto.controller.ClientFrame;
import io.mqcontroller.proto.controller.ServerFrame;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/** Gives the simulation the agent's real {@link ControllerCodec}. */
@NullMarked
public final class AgentWire {

    private AgentWire() {}

    /** Encodes a request of a broker that reports only this about its store. */
    public static ClientFrame frame(
            AgentConfig config, LogExtent log, Durability durability, ControllerRequest request) {
        InvocationHandler reports = (replica, method, arguments) -> switch (method.getName()) {
            case "logExtent" -> Optional.of(log);
            case "durability" -> Optional.of(durability);
            case "supportsKeptMembers", "staysElectable" -> true;
            default -> InvocationHandler.invokeDefault(replica, method, arguments);
        };
        BrokerReplica replica = (BrokerReplica) Proxy.newProxyInstance(
                BrokerReplica.class.getClassLoader(), new Class<?>[] {BrokerReplica.class}, reports);
        return new ControllerCodec(config, replica).frame(1, request);
    }

    public static ControllerAnswer answer(ServerFrame frame) {
        return ControllerCodec.answer(frame);
    }

    public static GroupView view(io.mqcontroller.proto.controller.GroupView view) {
        return ControllerCodec.view(view);
    }
}
