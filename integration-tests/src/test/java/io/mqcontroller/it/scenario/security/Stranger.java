package io.mqcontroller.it.scenario.security;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import io.mqcontroller.it.broker.Broker;
import io.mqcontroller.it.cluster.TestCluster;
import io.mqcontroller.it.controller.ControllerClient;
import io.mqcontroller.it.remoting.Answer;
import io.mqcontroller.it.scenario.fixtures.MembersTool;
import io.mqcontroller.proto.controller.ClientFrame;
import io.mqcontroller.proto.controller.GroupName;
import io.mqcontroller.proto.controller.OperatorRequest;
import io.mqcontroller.proto.controller.Status;
import io.mqcontroller.proto.controller.StatusCode;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/** Sends a controller every RPC and request code without a login, each in the name of the first replica of the tests' group. */
final class Stranger {
    /** RocketMQ's code for a refusal. */
    static final int NO_PERMISSION = 16;

    /** Covers the codes of RocketMQ's requests to controllers, and those that it may add. */
    private static final int FIRST_CODE = 900;

    private static final int LAST_CODE = 1100;

    /** The stranger has guessed these, where a test has registered the replica with them. */
    static final String ADDRESS = "192.0.2.1:10911";

    static final String CHECK_CODE = ADDRESS + ";1";

    /** By field name. A malformed request would be rejected before its sender is looked at. */
    private static final Map<String, Object> VALUES = Map.of(
            "broker_id",
            1L,
            "successor",
            2L,
            "address",
            ADDRESS,
            "register_check_code",
            CHECK_CODE,
            "timeout_ms",
            600_000L);

    private Stranger() {}

    /** The requests that this controller did not refuse for want of a login. */
    static Set<String> served(String controller) throws IOException {
        Set<String> served = new TreeSet<>();
        rejections(controller).forEach((request, rejection) -> {
            if (rejection.isEmpty()) {
                served.add(request);
            }
        });
        return served;
    }

    /** By request, what its rejection says; empty if it was not rejected for want of a right. */
    static SortedMap<String, Optional<String>> rejections(String controller) throws IOException {
        SortedMap<String, Optional<String>> rejections = new TreeMap<>();
        for (FieldDescriptor kind : kinds(ClientFrame.getDescriptor())) {
            if (kind.getMessageType().equals(OperatorRequest.getDescriptor())) {
                for (FieldDescriptor order : kinds(OperatorRequest.getDescriptor())) {
                    OperatorRequest.Builder request = OperatorRequest.newBuilder();
                    request.setField(order, filled(request, order));
                    rejections.put(
                            "operator " + order.getName(),
                            ask(controller, ClientFrame.newBuilder().setOperator(request)));
                }
            } else {
                ClientFrame.Builder request = ClientFrame.newBuilder();
                rejections.put(kind.getName(), ask(controller, request.setField(kind, filled(request, kind))));
            }
        }
        for (int code = FIRST_CODE; code <= LAST_CODE; code++) {
            try (ControllerClient remoting = new ControllerClient(controller)) {
                Answer answer = remoting.call(code, fields(), ControllerClient.alterBody(Set.of(1L), 1));
                rejections.put(
                        Integer.toString(code),
                        answer.code() == NO_PERMISSION ? Optional.of(answer.remark()) : Optional.empty());
            }
        }
        return rejections;
    }

    private static Map<String, String> fields() {
        Map<String, String> fields = new HashMap<>(ControllerClient.alterFields(TestCluster.GROUP, 1, 1));
        fields.putAll(Map.of(
                "clusterName",
                Broker.CLUSTER,
                "brokerId",
                "1",
                "appliedBrokerId",
                "1",
                "registerCheckCode",
                ADDRESS + ";1",
                "brokerAddr",
                ADDRESS,
                "brokerAddress",
                ADDRESS));
        return fields;
    }

    private static Iterable<FieldDescriptor> kinds(Descriptor message) {
        return message.getOneofs().get(0).getFields();
    }

    private static Message filled(Message.Builder parent, FieldDescriptor kind) {
        Message.Builder request = parent.newBuilderForField(kind);
        for (FieldDescriptor field : kind.getMessageType().getFields()) {
            if (field.isRepeated()) {
                continue;
            }
            if (field.getJavaType() == FieldDescriptor.JavaType.MESSAGE
                    && field.getMessageType().equals(GroupName.getDescriptor())) {
                request.setField(
                        field,
                        GroupName.newBuilder()
                                .setCluster(Broker.CLUSTER)
                                .setBrokerName(TestCluster.GROUP)
                                .build());
            } else if (field.getJavaType() == FieldDescriptor.JavaType.ENUM) {
                request.setField(field, field.getEnumType().getValues().get(1));
            } else if (VALUES.containsKey(field.getName())) {
                request.setField(field, VALUES.get(field.getName()));
            }
        }
        return request.build();
    }

    private static Optional<String> ask(String controller, ClientFrame.Builder request) throws IOException {
        Status status = MembersTool.ask(controller, request).getStatus();
        return status.getCode() == StatusCode.NO_PERMISSION ? Optional.of(status.getMessage()) : Optional.empty();
    }
}
