package io.mqcontroller.agent.log;

import io.mqcontroller.agent.core.EpochHistory;
import io.mqcontroller.agent.peers.GroupIdentity;
import io.mqcontroller.agent.peers.Peers;
import io.mqcontroller.agent.runtime.AgentRequest;
import io.mqcontroller.shared.broker.ReplicationTlsMode;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NoSuchElementException;
import java.util.Optional;
import java.util.Properties;
import java.util.StringTokenizer;
import java.util.TreeMap;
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
    private final Peers peers;
    private final GroupIdentity group;
    private final String address;
    private final long timeoutMs;
    private volatile ReplicationTlsMode announcedTls = ReplicationTlsMode.OFF;

    /** @param address the replica's port for clients */
    public ReplicaLog(Peers peers, GroupIdentity group, String address, long timeoutMs) {
        this.peers = peers;
        this.group = group;
        this.address = address;
        this.timeoutMs = timeoutMs;
    }

    /** Thrown when the replica has answered that it won't, or can't, do what it was asked. */
    public static final class RefusedException extends IOException {
        private static final long serialVersionUID = 1;

        private final transient int code;
        private final transient boolean unknownRequest;

        RefusedException(String message, int code, boolean unknownRequest) {
            super(message);
            this.code = code;
            this.unknownRequest = unknownRequest;
        }

        boolean isUnknownRequest() {
            return unknownRequest;
        }
    }

    /** One request, unless the broker has no agent. */
    @Override
    public Optional<Outline> outline() throws IOException, InterruptedException {
        return requestOutline(group.request(AgentRequest.LOG_STATE.code()));
    }

    @Override
    public Optional<Outline> outline(LogSeal seal) throws IOException, InterruptedException {
        RemotingCommand request = group.request(AgentRequest.LOG_STATE.code());
        request.addExtField(LogStateProcessor.SEAL_OFFSET, Long.toString(seal.offset()));
        request.addExtField(LogStateProcessor.SEAL_HEADER, seal.header());
        return requestOutline(request);
    }

    private Optional<Outline> requestOutline(RemotingCommand request) throws IOException, InterruptedException {
        request.addExtField(LogStateProcessor.ALIGNS, "true");
        Map<String, String> state = state(request);
        announcedTls = ReplicationTlsMode.announced(state.get(LogStateProcessor.TLS));
        if (!Boolean.parseBoolean(state.get(LogStateProcessor.LEADS))) {
            return Optional.empty();
        }
        return Optional.of(new Outline(
                fileSizeIn(state),
                state.containsKey(LogStateProcessor.EPOCHS) ? epochsIn(state) : epochs(),
                beginIn(state),
                Boolean.parseBoolean(state.get(LogStateProcessor.HAS_SEAL))));
    }

    @Override
    public ReplicationTlsMode announcedTls() {
        return announcedTls;
    }

    private Epochs epochsIn(Map<String, String> state) throws IOException {
        try {
            List<EpochHistory.Start> starts = new ArrayList<>();
            StringTokenizer numbers = new StringTokenizer(state.get(LogStateProcessor.EPOCHS));
            while (numbers.hasMoreTokens()) {
                starts.add(new EpochHistory.Start(
                        Integer.parseInt(numbers.nextToken()), Long.parseLong(numbers.nextToken())));
            }
            return new Epochs(starts, Long.parseLong(state.get(LogStateProcessor.END)));
        } catch (NumberFormatException | NoSuchElementException e) {
            throw new IOException(address + " reports malformed epochs", e);
        }
    }

    @Override
    public Epochs epochs() throws IOException, InterruptedException {
        EpochEntryCache found = RemotingSerializable.decode(
                ask(RemotingCommand.createRequestCommand(RequestCode.GET_BROKER_EPOCH_CACHE, null)),
                EpochEntryCache.class);
        GroupIdentity theirs = new GroupIdentity(found.getClusterName(), found.getBrokerName());
        if (!theirs.equals(group)) {
            throw new RefusedException(
                    address + " belongs to the group " + theirs + ", not to " + group,
                    ResponseCode.SYSTEM_ERROR,
                    false);
        }
        List<EpochHistory.Start> starts = found.getEpochList().stream()
                .map(entry -> new EpochHistory.Start(entry.getEpoch(), entry.getStartOffset()))
                .toList();
        return new Epochs(starts, found.getMaxOffset());
    }

    /** Whether the replica is master: only masters deliver delayed messages, and they tell how far they are. */
    @Override
    public boolean leads() throws IOException, InterruptedException {
        return Boolean.parseBoolean(
                state(group.request(AgentRequest.LOG_STATE.code())).get(LogStateProcessor.LEADS));
    }

    @Override
    public long begin() throws IOException, InterruptedException {
        return beginIn(state(group.request(AgentRequest.LOG_STATE.code())));
    }

    private long beginIn(Map<String, String> state) throws IOException {
        try {
            return Math.max(0, Long.parseLong(state.get(LogStateProcessor.BEGIN)));
        } catch (NumberFormatException e) {
            throw new IOException(address + " does not report where its log begins", e);
        }
    }

    @Override
    public long fileSize() throws IOException, InterruptedException {
        return fileSizeIn(askAgent(group.request(AgentRequest.LOG_STATE.code())).orElse(Map.of()));
    }

    private long fileSizeIn(Map<String, String> state) throws IOException, InterruptedException {
        String size = state.get(LogStateProcessor.FILE_SIZE);
        if (size == null) {
            Properties configuration = new Properties();
            configuration.load(new ByteArrayInputStream(
                    ask(RemotingCommand.createRequestCommand(RequestCode.GET_BROKER_CONFIG, null))));
            size = configuration.getProperty(LogStateProcessor.FILE_SIZE, "");
        }
        try {
            return Long.parseLong(size.strip());
        } catch (NumberFormatException e) {
            throw new IOException(address + " does not report its " + LogStateProcessor.FILE_SIZE, e);
        }
    }

    /** See {@link CopiedFiles.Master#fileAgesMs}. */
    public NavigableMap<Long, Long> fileAgesMs(long from) throws IOException, InterruptedException {
        RemotingCommand request = group.request(AgentRequest.LOG_STATE.code());
        request.addExtField(LogStateProcessor.AGES_FROM, Long.toString(from));
        NavigableMap<Long, Long> ages = new TreeMap<>();
        askAgent(request).orElse(Map.of()).forEach((name, value) -> {
            if (name.startsWith(LogStateProcessor.AGE)) {
                ages.put(Long.parseLong(name.substring(LogStateProcessor.AGE.length())), Long.parseLong(value));
            }
        });
        return ages;
    }

    private Map<String, String> state(RemotingCommand request) throws IOException, InterruptedException {
        Optional<Map<String, String>> ofAgent = askAgent(request);
        return ofAgent.isPresent()
                ? ofAgent.get()
                : table(RemotingCommand.createRequestCommand(RequestCode.GET_BROKER_RUNTIME_INFO, null));
    }

    /** The state of the log; empty if the broker has no agent. */
    private Optional<Map<String, String>> askAgent(RemotingCommand request) throws IOException, InterruptedException {
        try {
            return Optional.of(table(request));
        } catch (RefusedException e) {
            if (!e.isUnknownRequest()) {
                throw e;
            }
            return Optional.empty();
        }
    }

    private Map<String, String> table(RemotingCommand request) throws IOException, InterruptedException {
        return RemotingSerializable.decode(ask(request), KVTable.class).getTable();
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
            for (int from = 0; from < message.length; from += LogRangeProcessor.MAX_BYTES) {
                int to = Math.min(message.length, from + LogRangeProcessor.MAX_BYTES);
                byte[] theirs = read(offset + from, to - from);
                if (!Arrays.equals(message, from, to, theirs, 0, theirs.length)) {
                    return false;
                }
            }
            return true;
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
            byte[] theirs = ask(RemotingCommand.createRequestCommand(RequestCode.VIEW_MESSAGE_BY_ID, header));
            return Arrays.equals(message, 0, message.length, theirs, 0, Math.min(message.length, theirs.length));
        } catch (RefusedException e) {
            if (e.code == ResponseCode.NO_PERMISSION) {
                // It says nothing about the message, and "no" would truncate this replica's log.
                throw e;
            }
            return false;
        }
    }

    private RemotingCommand range(Map<String, Long> fields) {
        RemotingCommand request = group.request(AgentRequest.LOG_RANGE.code());
        fields.forEach((name, value) -> request.addExtField(name, Long.toString(value)));
        return request;
    }

    private byte[] ask(RemotingCommand request) throws IOException, InterruptedException {
        RemotingCommand answer = Peers.await(peers.call(address, request, timeoutMs));
        if (answer.getCode() != ResponseCode.SUCCESS) {
            throw new RefusedException(
                    address + " answers " + answer.getCode() + " " + answer.getRemark(),
                    answer.getCode(),
                    Peers.lacksSupport(answer));
        }
        return answer.getBody() == null ? new byte[0] : answer.getBody();
    }
}
