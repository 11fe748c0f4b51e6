package io.mqcontroller.agent.rocketmq.log;

import io.mqcontroller.agent.core.EpochHistory;
import io.mqcontroller.agent.rocketmq.compat.AgentRequestAuthorization;
import io.mqcontroller.agent.runtime.AgentRequest;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.apache.rocketmq.remoting.RemotingClient;
import org.apache.rocketmq.remoting.exception.RemotingException;
import org.apache.rocketmq.remoting.protocol.RemotingCommand;
import org.apache.rocketmq.remoting.protocol.RemotingSerializable;
import org.apache.rocketmq.remoting.protocol.RequestCode;
import org.apache.rocketmq.remoting.protocol.ResponseCode;
import org.apache.rocketmq.remoting.protocol.body.EpochEntryCache;
import org.apache.rocketmq.remoting.protocol.body.KVTable;
import org.apache.rocketmq.remoting.protocol.header.ViewMessageRequestHeader;

/**
 * Another replica's commit log, read over its port for clients. Its epochs, its ends and single messages are asked for
 * by RocketMQ's own requests where an agent's are not known, so that brokers without an agent answer too; ranges only by
 * an agent's. Each call waits for the answer.
 */
public final class ReplicaLog implements MasterLog {
    private final RemotingClient client;
    private final String address;
    private final long timeoutMs;

    /** @param address the replica's port for clients */
    public ReplicaLog(RemotingClient client, String address, long timeoutMs) {
        this.client = client;
        this.address = address;
        this.timeoutMs = timeoutMs;
    }

    /** Thrown when the replica has answered that it won't, or can't, do what it was asked. */
    public static final class RefusedException extends IOException {
        private static final long serialVersionUID = 1;

        private final transient int code;

        RefusedException(String message, int code) {
            super(message);
            this.code = code;
        }

        boolean isUnknownRequest() {
            return AgentRequestAuthorization.mayLackAgent(code);
        }
    }

    @Override
    public Epochs epochs() throws IOException, InterruptedException {
        EpochEntryCache found = RemotingSerializable.decode(
                ask(RemotingCommand.createRequestCommand(RequestCode.GET_BROKER_EPOCH_CACHE, null)),
                EpochEntryCache.class);
        List<EpochHistory.Start> starts = found.getEpochList().stream()
                .map(entry -> new EpochHistory.Start(entry.getEpoch(), entry.getStartOffset()))
                .toList();
        return new Epochs(starts, found.getMaxOffset());
    }

    /** Whether the replica is master: only masters deliver delayed messages, and they tell how far they are. */
    @Override
    public boolean leads() throws IOException, InterruptedException {
        return Boolean.parseBoolean(state(LogStateProcessor.LEADS));
    }

    @Override
    public long begin() throws IOException, InterruptedException {
        try {
            return Math.max(0, Long.parseLong(state(LogStateProcessor.BEGIN)));
        } catch (NumberFormatException e) {
            throw new IOException(address + " does not say where its log begins", e);
        }
    }

    private String state(String name) throws IOException, InterruptedException {
        return RemotingSerializable.decode(state(), KVTable.class).getTable().get(name);
    }

    private byte[] state() throws IOException, InterruptedException {
        try {
            return ask(RemotingCommand.createRequestCommand(AgentRequest.LOG_STATE.code(), null));
        } catch (RefusedException e) {
            if (!e.isUnknownRequest()) {
                throw e;
            }
        }
        return ask(RemotingCommand.createRequestCommand(RequestCode.GET_BROKER_RUNTIME_INFO, null));
    }

    /** The bytes from there on, at most {@code length}; fewer where its log ends or a file is missing. */
    public byte[] read(long from, int length) throws IOException, InterruptedException {
        return ask(range(Map.of(LogRangeProcessor.FROM, from, LogRangeProcessor.LENGTH, (long) length)));
    }

    /** As {@link LogRanges#checksums}. */
    public List<Integer> checksums(long from, int blockBytes, int blocks) throws IOException, InterruptedException {
        ByteBuffer sums = ByteBuffer.wrap(ask(range(Map.of(
                LogRangeProcessor.FROM,
                from,
                LogRangeProcessor.LENGTH,
                (long) blockBytes,
                LogRangeProcessor.BLOCKS,
                (long) blocks))));
        List<Integer> checksums = new ArrayList<>();
        while (sums.remaining() >= Integer.BYTES) {
            checksums.add(sums.getInt());
        }
        return checksums;
    }

    @Override
    public boolean holds(long offset, byte[] message) throws IOException, InterruptedException {
        try {
            return Arrays.equals(message, read(offset, message.length));
        } catch (RefusedException e) {
            if (!e.isUnknownRequest()) {
                throw e;
            }
        }
        return holdsByItself(offset, message);
    }

    /** A broker without an agent gives out single messages; where none begins it says that it finds nothing. */
    private boolean holdsByItself(long offset, byte[] message) throws IOException, InterruptedException {
        ViewMessageRequestHeader header = new ViewMessageRequestHeader();
        header.setOffset(offset);
        try {
            return Arrays.equals(
                    message, ask(RemotingCommand.createRequestCommand(RequestCode.VIEW_MESSAGE_BY_ID, header)));
        } catch (RefusedException e) {
            if (e.code == ResponseCode.NO_PERMISSION) {
                // It says nothing about the message, and "no" would truncate this replica's log.
                throw e;
            }
            return false;
        }
    }

    private static RemotingCommand range(Map<String, Long> fields) {
        RemotingCommand request = RemotingCommand.createRequestCommand(AgentRequest.LOG_RANGE.code(), null);
        fields.forEach((name, value) -> request.addExtField(name, Long.toString(value)));
        return request;
    }

    private byte[] ask(RemotingCommand request) throws IOException, InterruptedException {
        RemotingCommand answer;
        try {
            answer = client.invokeSync(address, request, timeoutMs);
        } catch (RemotingException e) {
            throw new IOException(address + " does not answer: " + e.getMessage(), e);
        }
        if (answer.getCode() != ResponseCode.SUCCESS) {
            throw new RefusedException(
                    address + " answers " + answer.getCode() + " " + answer.getRemark(), answer.getCode());
        }
        return answer.getBody() == null ? new byte[0] : answer.getBody();
    }
}
