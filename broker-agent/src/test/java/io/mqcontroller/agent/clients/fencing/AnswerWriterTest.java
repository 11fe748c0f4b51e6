package io.mqcontroller.agent.clients.fencing;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mqcontroller.agent.runtime.WakeUpBatch;
import io.mqcontroller.agent.runtime.WritePermit;
import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOutboundHandlerAdapter;
import io.netty.channel.ChannelPromise;
import io.netty.channel.embedded.EmbeddedChannel;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.apache.rocketmq.remoting.netty.NettyEncoder;
import org.apache.rocketmq.remoting.netty.NettyRemotingServer;
import org.apache.rocketmq.remoting.netty.RemotingCodeDistributionHandler;
import org.apache.rocketmq.remoting.protocol.RemotingCommand;
import org.apache.rocketmq.remoting.protocol.ResponseCode;
import org.apache.rocketmq.remoting.protocol.SerializeType;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class AnswerWriterTest {
    private static final int OK = ResponseCode.SUCCESS;
    private static final int UNKNOWN = ResponseCode.SYSTEM_ERROR;

    private final WritePermit permit = new WritePermit();
    private final AnswerGate gate = new AnswerGate(new WritesInProgress(permit));
    private final RemotingCodeDistributionHandler counter = new RemotingCodeDistributionHandler();
    private final EmbeddedChannel channel = new EmbeddedChannel(new NettyEncoder(), counter);
    private final List<ChannelFuture> written = new ArrayList<>();

    @BeforeEach
    void lead() {
        permit.grantWithoutEnd(4);
    }

    @Test
    void eachQueuedAnswerHasItsOwnWrite() throws Exception {
        queue(answer(4), answer(4), answer(4));
        assertEquals(List.of(List.of(OK), List.of(OK), List.of(OK)), codesByWrite());
        assertEquals(3, written.stream().filter(ChannelFuture::isSuccess).count());
        assertEquals("{0:3}", counter.getOutBoundSnapshotString());
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void eachAnswerOfABurstIsFlushedBeforeTheNextIsChecked(boolean encrypted) throws Exception {
        if (encrypted) {
            channel.pipeline().addFirst(NettyRemotingServer.TLS_HANDLER_NAME, new ChannelOutboundHandlerAdapter());
        }
        List<RemotingCommand> burst = List.of(answer(4), answer(4), answer(4));
        Set<Integer> writesAtFlush = new HashSet<>();
        channel.pipeline().addBefore("mqagent-answer-writer", "observer", new ChannelOutboundHandlerAdapter() {
            private int writes;

            @Override
            public void write(ChannelHandlerContext ctx, Object message, ChannelPromise promise) {
                if (++writes == 2) {
                    permit.revoke();
                }
                ctx.write(message, promise);
            }

            @Override
            public void flush(ChannelHandlerContext ctx) {
                writesAtFlush.add(writes);
                ctx.flush();
            }
        });

        WakeUpBatch wakeUps = new WakeUpBatch();
        wakeUps.collect(
                () -> burst.forEach(answer -> written.add(channel.pipeline().writeAndFlush(answer))));
        wakeUps.release();
        channel.runPendingTasks();

        assertEquals(Set.of(1, 2, 3), writesAtFlush);
        assertEquals(List.of(List.of(OK), List.of(OK), List.of(UNKNOWN)), codesByWrite());
    }

    @Test
    void answersOfAnOldEpochAreWithdrawnBesideThoseOfTheNewOne() throws Exception {
        RemotingCommand first = answer(4);
        RemotingCommand second = answer(4);
        permit.grantWithoutEnd(5);
        queue(answer(5), first, second);
        assertEquals(List.of(List.of(OK), List.of(UNKNOWN), List.of(UNKNOWN)), codesByWrite());
    }

    @Test
    void otherResponsesAreStillFlushed() throws Exception {
        answer(4);
        queue(response());
        assertEquals(List.of(List.of(OK)), codesByWrite());
    }

    @Test
    void underTlsThePermitIsCheckedToo() throws Exception {
        channel.pipeline().addFirst(NettyRemotingServer.TLS_HANDLER_NAME, new ChannelOutboundHandlerAdapter());
        RemotingCommand old = answer(4);
        permit.grantWithoutEnd(5);
        queue(old, answer(5));
        assertEquals(List.of(List.of(UNKNOWN), List.of(OK)), codesByWrite());
    }

    private static RemotingCommand response() {
        RemotingCommand response = RemotingCommand.createResponseCommand(OK, "stored");
        response.setSerializeTypeCurrentRPC(SerializeType.ROCKETMQ);
        return response;
    }

    private RemotingCommand answer(long ticket) {
        return gate.guard(
                channel.pipeline().firstContext(), ticket, RemotingCommand.createRequestCommand(0, null), response());
    }

    private void queue(RemotingCommand... answers) {
        for (RemotingCommand answer : answers) {
            channel.eventLoop().execute(() -> written.add(channel.writeAndFlush(answer)));
        }
        channel.runPendingTasks();
    }

    private List<List<Integer>> codesByWrite() throws Exception {
        List<List<Integer>> all = new ArrayList<>();
        for (ByteBuf bytes = channel.readOutbound(); bytes != null; bytes = channel.readOutbound()) {
            List<Integer> codes = new ArrayList<>();
            while (bytes.isReadable()) {
                RemotingCommand answer = RemotingCommand.decode(bytes.readSlice(bytes.readInt()));
                assertTrue(
                        answer.getExtFields() == null || answer.getExtFields().isEmpty());
                codes.add(answer.getCode());
            }
            bytes.release();
            all.add(codes);
        }
        return all;
    }
}
