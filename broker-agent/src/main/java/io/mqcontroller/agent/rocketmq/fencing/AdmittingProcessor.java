package io.mqcontroller.agent.rocketmq.fencing;

import io.mqcontroller.agent.core.CommitRule;
import io.netty.channel.ChannelHandlerContext;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Supplier;
import org.apache.rocketmq.remoting.netty.NettyRequestProcessor;
import org.apache.rocketmq.remoting.protocol.RemotingCommand;
import org.apache.rocketmq.remoting.protocol.RequestCode;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Holds or rejects a client's write, before anything is appended, while the master cannot commit it.
 *
 * @param processor serves the write, or forwards or rejects it if there is no permit
 * @param threads RocketMQ's threads for that processor
 */
@NullMarked
public record AdmittingProcessor(
        NettyRequestProcessor processor,
        Executor threads,
        HeldWrites held,
        WritesInProgress writes,
        Supplier<CommitRule> rule)
        implements NettyRequestProcessor {
    /** These keep their order. The other requests block a thread until they are replicated, so they return to their own threads. */
    public static final Set<Integer> SENDS =
            Set.of(RequestCode.SEND_MESSAGE, RequestCode.SEND_MESSAGE_V2, RequestCode.SEND_BATCH_MESSAGE);

    private static final int FIELD_OVERHEAD_BYTES = 128;

    @Override
    public @Nullable RemotingCommand processRequest(ChannelHandlerContext ctx, RemotingCommand request)
            throws Exception {
        if (held.isOpen() || (!needsMinimum(request) && writes.mayBegin())) {
            return processor.processRequest(ctx, request);
        }
        return switch (held.offer(sizeOf(request), () -> release(ctx, request))) {
            case HELD -> null;
            case NOT_HELD -> serveOrReject(ctx, request);
            case FULL -> WriteAnswers.tooManyHeld(request);
        };
    }

    /** A producer never learns that the end of its transaction was rejected. {@link MinimumHook} has it stored. */
    private static boolean needsMinimum(RemotingCommand request) {
        return request.getCode() != RequestCode.END_TRANSACTION;
    }

    private @Nullable RemotingCommand serveOrReject(ChannelHandlerContext ctx, RemotingCommand request)
            throws Exception {
        CommitRule now = rule.get();
        return needsMinimum(request) && writes.mayBegin() && !now.hasMinimum()
                ? WriteAnswers.tooFewReplicas(request, now)
                : processor.processRequest(ctx, request);
    }

    private void release(ChannelHandlerContext ctx, RemotingCommand request) {
        if (SENDS.contains(request.getCode())) {
            respond(ctx, request);
            return;
        }
        try {
            threads.execute(() -> respond(ctx, request));
        } catch (RejectedExecutionException full) {
            WriteAnswers.send(ctx, request, WriteAnswers.tooManyHeld(request));
        }
    }

    private void respond(ChannelHandlerContext ctx, RemotingCommand request) {
        WriteAnswers.sendResultOf(ctx, request, () -> serveOrReject(ctx, request));
    }

    private static long sizeOf(RemotingCommand request) {
        long bytes = FIELD_OVERHEAD_BYTES + (request.getBody() == null ? 0L : request.getBody().length);
        Map<String, String> fields = request.getExtFields() == null ? Map.of() : request.getExtFields();
        for (Map.Entry<String, String> field : fields.entrySet()) {
            bytes += FIELD_OVERHEAD_BYTES + field.toString().length();
        }
        return bytes;
    }

    @Override
    public boolean rejectRequest() {
        return processor.rejectRequest();
    }
}
