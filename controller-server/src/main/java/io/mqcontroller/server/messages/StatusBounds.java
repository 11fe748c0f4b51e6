package io.mqcontroller.server.messages;

import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import io.mqcontroller.proto.controller.AgentStatus;
import io.mqcontroller.proto.controller.LogComparison;
import io.mqcontroller.proto.controller.ReplicaHealth;
import io.mqcontroller.proto.controller.SlaveStatus;
import io.mqcontroller.proto.controller.StartingBroker;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/**
 * Bounds the status in the heartbeats of one connection, so that the leader can keep and show it as it is. Texts are short and
 * printable, lists are short, unsigned numbers are not negative in Java, and unknown fields are dropped. It goes by the schema, so
 * a new field is bounded too.
 */
@NullMarked
final class StatusBounds {

    private static final int MAX_TEXTS = 8;
    private static final int MAX_ELEMENTS = 100;

    // Most of a status hardly ever changes, so it is bounded once instead of with each heartbeat.
    private AgentStatus lastSteady = AgentStatus.getDefaultInstance();
    private AgentStatus lastBounded = lastSteady;
    private ReplicaHealth lastHealth = ReplicaHealth.getDefaultInstance();

    AgentStatus bound(AgentStatus status) {
        AgentStatus steady = status.toBuilder()
                .clearLeaseRemainingMs()
                .clearSlaves()
                .clearLogComparison()
                .clearHealth()
                .clearClock()
                .build();
        if (!steady.equals(lastSteady)) {
            lastSteady = steady;
            lastBounded = (AgentStatus) bound((Message) steady);
        }
        AgentStatus.Builder bounded =
                lastBounded.toBuilder().setLeaseRemainingMs(Math.max(0, status.getLeaseRemainingMs()));
        status.getSlavesList().forEach(slave -> bounded.addSlaves((SlaveStatus) bound(slave)));
        if (status.hasLogComparison()) {
            bounded.setLogComparison((LogComparison) bound(status.getLogComparison()));
        }
        if (status.hasClock()) {
            bounded.getClockBuilder()
                    .setWallMs(status.getClock().getWallMs())
                    .setMonotonicMs(status.getClock().getMonotonicMs());
        }
        if (status.hasHealth()) {
            if (!status.getHealth().equals(lastHealth)) {
                lastHealth = (ReplicaHealth) bound(status.getHealth());
            }
            bounded.setHealth(lastHealth);
        }
        return bounded.build();
    }

    static StartingBroker bound(StartingBroker report) {
        return (StartingBroker) bound((Message) report);
    }

    private static Message bound(Message message) {
        Message.Builder bounded = message.newBuilderForType();
        message.getAllFields().forEach((field, value) -> {
            if (value instanceof List<?> list) {
                list.stream()
                        .limit(field.getType() == FieldDescriptor.Type.STRING ? MAX_TEXTS : MAX_ELEMENTS)
                        .forEach(element -> bounded.addRepeatedField(field, bound(field, element)));
            } else {
                bounded.setField(field, bound(field, value));
            }
        });
        return bounded.build();
    }

    private static Object bound(FieldDescriptor field, Object value) {
        return switch (field.getType()) {
            case MESSAGE -> bound((Message) value);
            case STRING -> AgentRequests.printable((String) value).replace('"', '\'');
            case UINT32 -> Math.max(0, (Integer) value);
            case UINT64 -> Math.max(0, (Long) value);
            default -> value;
        };
    }
}
