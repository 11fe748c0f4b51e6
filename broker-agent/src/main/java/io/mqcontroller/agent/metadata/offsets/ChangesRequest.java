package io.mqcontroller.agent.metadata.offsets;

import com.google.protobuf.InvalidProtocolBufferException;
import io.mqcontroller.proto.controller.GroupName;
import io.mqcontroller.proto.controller.TableChangesRequest;

/** A slave's request for changes of the master's tables; {@code TableChangesRequest} of {@code controller.proto}. */
public record ChangesRequest(
        String cluster, String brokerName, long brokerId, Revision known, long handOver, int waitMs) {
    public byte[] toBytes() {
        return TableChangesRequest.newBuilder()
                .setGroup(GroupName.newBuilder().setCluster(cluster).setBrokerName(brokerName))
                .setBrokerId(brokerId)
                .setHistory(known.history())
                .setRevision(known.number())
                .setHandOver(handOver)
                .setWaitMs(waitMs)
                .build()
                .toByteArray();
    }

    /** @throws IllegalArgumentException if the bytes are no such request */
    public static ChangesRequest parse(byte[] bytes) {
        try {
            TableChangesRequest request = TableChangesRequest.parseFrom(bytes);
            return new ChangesRequest(
                    request.getGroup().getCluster(),
                    request.getGroup().getBrokerName(),
                    request.getBrokerId(),
                    new Revision(request.getHistory(), request.getRevision()),
                    request.getHandOver(),
                    request.getWaitMs());
        } catch (InvalidProtocolBufferException e) {
            throw new IllegalArgumentException("not a request for metadata changes", e);
        }
    }
}
