package io.mqcontroller.it.scenario.security;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import io.mqcontroller.it.controller.ControllerClient;
import io.mqcontroller.it.scenario.fixtures.MembersTool;
import io.mqcontroller.proto.controller.ClientFrame;
import io.mqcontroller.proto.controller.OperatorRequest;
import io.mqcontroller.proto.controller.StatusCode;
import java.io.IOException;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/** Sends a controller each kind of request that it knows, without a login. */
final class Stranger {
    /** RocketMQ's code for a refusal. */
    static final int NO_PERMISSION = 16;

    /** The codes of RocketMQ's requests to controllers. */
    private static final int FIRST_CODE = 1001;

    private static final int LAST_CODE = 1018;

    private Stranger() {}

    /** The requests that this controller did not refuse for want of a login. */
    static Set<String> served(String controller) throws IOException {
        Set<String> served = new TreeSet<>();
        for (FieldDescriptor kind : kinds(ClientFrame.getDescriptor())) {
            if (kind.getMessageType().equals(OperatorRequest.getDescriptor())) {
                for (FieldDescriptor order : kinds(OperatorRequest.getDescriptor())) {
                    OperatorRequest.Builder request = OperatorRequest.newBuilder();
                    request.setField(order, empty(request, order));
                    ask(controller, ClientFrame.newBuilder().setOperator(request), order.getName(), served);
                }
            } else {
                ClientFrame.Builder request = ClientFrame.newBuilder();
                ask(controller, request.setField(kind, empty(request, kind)), kind.getName(), served);
            }
        }
        try (ControllerClient remoting = new ControllerClient(controller)) {
            for (int code = FIRST_CODE; code <= LAST_CODE; code++) {
                if (remoting.call(code, Map.of(), "").code() != NO_PERMISSION) {
                    served.add(Integer.toString(code));
                }
            }
        }
        return served;
    }

    private static Iterable<FieldDescriptor> kinds(Descriptor message) {
        return message.getOneofs().get(0).getFields();
    }

    private static Message empty(Message.Builder parent, FieldDescriptor field) {
        return parent.newBuilderForField(field).build();
    }

    private static void ask(String controller, ClientFrame.Builder request, String name, Set<String> served)
            throws IOException {
        if (MembersTool.ask(controller, request).getStatus().getCode() != StatusCode.NO_PERMISSION) {
            served.add(name);
        }
    }
}
