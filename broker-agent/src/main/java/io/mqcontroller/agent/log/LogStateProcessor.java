package io.mqcontroller.agent.log;

import io.mqcontroller.shared.broker.ReplicationTlsMode;
import io.netty.channel.ChannelHandlerContext;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.apache.rocketmq.remoting.netty.NettyRequestProcessor;
import org.apache.rocketmq.remoting.protocol.EpochEntry;
import org.apache.rocketmq.remoting.protocol.RemotingCommand;
import org.apache.rocketmq.remoting.protocol.ResponseCode;
import org.apache.rocketmq.remoting.protocol.body.KVTable;

/**
 * Tells other replicas' agents whether this broker is master, where its log begins, and the size and ages of its files.
 * RocketMQ's own answer has the first two
 * among much else, for which it counts all delayed messages: that takes a tenth of a second, and over a second soon
 * after a start, and no slave copies before it has it.
 */
public final class LogStateProcessor implements NettyRequestProcessor {
    /** RocketMQ's names for them. */
    static final String LEADS = "brokerActive";

    static final String BEGIN = "commitLogMinOffset";
    static final String FILE_SIZE = "mappedFileSizeCommitLog";

    /** A field of the request. The response then has the ages of files from this offset on, each under {@link #AGE} and its offset. */
    static final String AGES_FROM = "agesFrom";

    static final String AGE = "ageMs.";

    /** A field of the request. The response then waits for a promotion, and has the log's end and its epochs. */
    static final String ALIGNS = "aligns";

    static final String END = "commitLogMaxOffset";

    /** Each epoch and its start offset, all separated by spaces. */
    static final String EPOCHS = "epochs";

    /** Two fields of a request that aligns: the slave's {@link LogSeal}. The response has {@link #HAS_SEAL} if this log holds it. */
    static final String SEAL_OFFSET = "sealOffset";

    static final String SEAL_HEADER = "sealHeader";
    static final String HAS_SEAL = "hasSeal";

    static final String TLS = "replicationTls";

    private final BooleanSupplier leads;
    private final Supplier<List<EpochEntry>> epochs;
    private final LogRanges log;
    private final ReplicationTlsMode tls;

    public LogStateProcessor(
            BooleanSupplier leads, LogRanges log, Supplier<List<EpochEntry>> epochs, ReplicationTlsMode tls) {
        this.tls = tls;
        this.epochs = epochs;
        this.leads = leads;
        this.log = log;
    }

    public static boolean isForAlignment(RemotingCommand request) {
        return request.getExtFields() != null && request.getExtFields().containsKey(ALIGNS);
    }

    private boolean hasSeal(Map<String, String> fields) {
        try {
            return new LogSeal(
                            Long.parseLong(fields.getOrDefault(SEAL_OFFSET, "-1")),
                            fields.getOrDefault(SEAL_HEADER, ""))
                    .isIn(log);
        } catch (NumberFormatException malformed) {
            return false;
        }
    }

    private void addEpochs(Map<String, String> state) {
        StringJoiner starts = new StringJoiner(" ");
        for (EpochEntry entry : epochs.get()) {
            starts.add(entry.getEpoch() + " " + entry.getStartOffset());
        }
        state.put(EPOCHS, starts.toString());
        state.put(END, Long.toString(log.end()));
        // They are a master's only if the broker has the role both before and after they are read.
        if (!leads.getAsBoolean()) {
            state.put(LEADS, "false");
        }
    }

    @Override
    public RemotingCommand processRequest(ChannelHandlerContext ctx, RemotingCommand request) {
        KVTable state = new KVTable();
        state.setTable(new HashMap<>(Map.of(
                LEADS,
                Boolean.toString(leads.getAsBoolean()),
                BEGIN,
                Long.toString(log.begin()),
                FILE_SIZE,
                Long.toString(log.fileSize()))));
        if (isForAlignment(request)) {
            if (hasSeal(request.getExtFields())) {
                state.getTable().put(HAS_SEAL, "true");
            }
            state.getTable().put(TLS, tls.text());
            addEpochs(state.getTable());
        }
        String from =
                request.getExtFields() == null ? "" : request.getExtFields().getOrDefault(AGES_FROM, "");
        if (!from.isEmpty() && from.matches("\\d{1,18}")) {
            log.fileAgesMs(Long.parseLong(from))
                    .forEach((offset, ms) -> state.getTable().put(AGE + offset, Long.toString(ms)));
        }
        RemotingCommand answer = RemotingCommand.createResponseCommand(ResponseCode.SUCCESS, null);
        answer.setBody(state.encode());
        return answer;
    }

    @Override
    public boolean rejectRequest() {
        return false;
    }
}
