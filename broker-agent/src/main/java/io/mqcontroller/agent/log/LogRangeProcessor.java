package io.mqcontroller.agent.log;

import io.netty.channel.ChannelHandlerContext;
import java.nio.ByteBuffer;
import java.util.List;
import org.apache.rocketmq.remoting.netty.NettyRequestProcessor;
import org.apache.rocketmq.remoting.protocol.RemotingCommand;
import org.apache.rocketmq.remoting.protocol.ResponseCode;

/**
 * Sends ranges of this broker's commit log, or their checksums, to the agents of other replicas. Reads the disk, so it
 * needs threads of its own.
 */
public final class LogRangeProcessor implements NettyRequestProcessor {
    /** Most bytes that are sent in one answer. */
    public static final int MAX_BYTES = 4 << 20;
    /** Most bytes that are read for the checksums of one answer. */
    public static final int MAX_CHECKED_BYTES = 64 << 20;

    static final String FROM = "from";
    /** Field: the length of the range, or of each block if checksums are asked for. */
    static final String LENGTH = "length";
    /** Field: how many checksums are asked for; absent: the bytes themselves. */
    static final String BLOCKS = "blocks";

    private final LogRanges log;

    public LogRangeProcessor(LogRanges log) {
        this.log = log;
    }

    @Override
    public RemotingCommand processRequest(ChannelHandlerContext ctx, RemotingCommand request) {
        long from;
        long length;
        long blocks;
        try {
            from = number(request, FROM);
            length = number(request, LENGTH);
            blocks = request.getExtFields().containsKey(BLOCKS) ? number(request, BLOCKS) : 0;
        } catch (NumberFormatException | NullPointerException e) {
            return refused("a range of the log needs the numbers " + FROM + " and " + LENGTH);
        }
        long limit = blocks == 0 ? MAX_BYTES : MAX_CHECKED_BYTES / blocks;
        if (from < 0 || length < 1 || blocks < 0 || length > limit) {
            return refused("a range of the log has at most " + MAX_BYTES + " bytes, or " + MAX_CHECKED_BYTES
                    + " for checksums; asked for were " + length + " from " + from + " in " + blocks + " blocks");
        }
        RemotingCommand answer = RemotingCommand.createResponseCommand(ResponseCode.SUCCESS, null);
        answer.setBody(
                blocks == 0 ? log.read(from, (int) length) : bytesOf(log.checksums(from, (int) length, (int) blocks)));
        return answer;
    }

    @Override
    public boolean rejectRequest() {
        return false;
    }

    private static long number(RemotingCommand request, String name) {
        return Long.parseLong(request.getExtFields().get(name));
    }

    private static byte[] bytesOf(List<Integer> checksums) {
        ByteBuffer body = ByteBuffer.allocate(checksums.size() * Integer.BYTES);
        checksums.forEach(body::putInt);
        return body.array();
    }

    private static RemotingCommand refused(String why) {
        return RemotingCommand.createResponseCommand(ResponseCode.SYSTEM_ERROR, why);
    }
}
