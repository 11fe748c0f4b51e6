package io.mqcontroller.agent.boot.warmup;

import io.mqcontroller.agent.jobs.Wait;
import io.mqcontroller.agent.peers.Peers;
import java.io.IOException;
import java.util.List;
import org.apache.rocketmq.remoting.protocol.RemotingCommand;
import org.apache.rocketmq.remoting.protocol.RequestCode;
import org.jspecify.annotations.NullMarked;

/**
 * Sends this broker lookups of the size of a message, until the JIT compiler has compiled TLS, the codec and the access checks. They are
 * most of a secured send's cost. Real sends would count in the broker's statistics, so their own classes are only initialized.
 */
@NullMarked
final class RequestWarmUp {

    /** By name, as in {@link JsonWarmUp}. The first two inspect the machine, which takes longer than loading all others. */
    private static final List<String> CLASSES = List.of(
            "common.message.MessageClientIDSetter",
            "store.StoreUtil",
            "broker.filter.ExpressionMessageFilter",
            "broker.longpolling.ManyPullRequest",
            "broker.mqtrace.SendMessageContext",
            "broker.util.HookUtils",
            "common.message.MessageAccessor",
            "common.utils.MessageUtils",
            "remoting.protocol.statictopic.TopicQueueMappingContext",
            "store.AppendMessageResult",
            "store.GetMessageStatus",
            "store.AppendMessageStatus",
            "store.PutMessageContext",
            "broker.longpolling.PullRequest",
            "common.message.MessageType",
            "common.sysflag.PullSysFlag",
            "store.ha.autoswitch.AutoSwitchHAConnection$ReadSocketService",
            "store.ha.autoswitch.AutoSwitchHAConnection$WriteSocketService");

    /** The first compiler takes a method after a few hundred calls. */
    private static final int REQUESTS = 600;

    private static final int BODY_BYTES = 1_024;
    private static final long TIMEOUT_MS = 10_000;

    /** Leaves the CPU to the start of replication. */
    private static final long PAUSE_MS = 10;

    private RequestWarmUp() {}

    static void initializeClasses() throws ClassNotFoundException {
        for (String name : CLASSES) {
            Class.forName("org.apache.rocketmq." + name);
        }
    }

    static void run(Peers peers, String ownAddress) throws IOException, InterruptedException {
        for (int i = 0; i < REQUESTS; i++) {
            RemotingCommand lookup = RemotingCommand.createRequestCommand(RequestCode.GET_BROKER_EPOCH_CACHE, null);
            lookup.setBody(new byte[BODY_BYTES]);
            Peers.bodyOf(ownAddress, Peers.await(peers.call(ownAddress, lookup, TIMEOUT_MS)));
            Wait.pause(PAUSE_MS);
        }
    }
}
