package io.mqcontroller.agent.boot.warmup;

import io.mqcontroller.agent.jobs.Wait;
import io.mqcontroller.agent.jobs.logging.BrokerLog;
import io.mqcontroller.agent.log.MasterLog;
import io.mqcontroller.agent.peers.Peers;
import java.io.IOException;
import org.apache.rocketmq.remoting.protocol.RemotingCommand;
import org.apache.rocketmq.remoting.protocol.RequestCode;
import org.jspecify.annotations.NullMarked;

/**
 * Prepares a broker for its first role change. A slave serves no requests, so its TLS, authentication and serializers would otherwise first
 * run at its promotion, while sends wait.
 *
 * @param ownLog this broker's commit log, read through its port
 */
@NullMarked
public record PromotionWarmUp(Peers peers, String ownAddress, MasterLog ownLog, boolean secured) implements Runnable {
    /** The broker's first role gets the CPU first. */
    public static final long AFTER_START_MS = 2_000;

    /** The first compiler takes a method after a few hundred calls. */
    private static final int SECURED_LOOKUPS = 600;

    private static final int BODY_BYTES = 1_024;
    private static final long TIMEOUT_MS = 30_000;

    /** Leaves the CPU to the replication. */
    private static final long PAUSE_MS = 10;

    /** The steps that cannot time out come first, because a busy machine needs them most. */
    @Override
    public void run() {
        try {
            ClassWarmUp.run();
            JsonWarmUp.run();
            call(RemotingCommand.createRequestCommand(RequestCode.GET_ALL_DELAY_OFFSET, null));
            if (secured) {
                compileRequestPath();
            }
            ownLog.leads();
            ownLog.epochs();
            ownLog.holds(0, new byte[1]);
            ownLog.outline();
            new BrokerLog().info("the warm-up has ended");
        } catch (Exception e) {
            new BrokerLog().info("the warm-up ended early, so the first promotion may be slower: " + e);
        }
    }

    /** TLS, the codec and the access checks are most of a secured send's cost. Real sends would count in the broker's statistics. */
    private void compileRequestPath() throws IOException, InterruptedException {
        for (int i = 0; i < SECURED_LOOKUPS; i++) {
            RemotingCommand lookup = RemotingCommand.createRequestCommand(RequestCode.GET_BROKER_EPOCH_CACHE, null);
            lookup.setBody(new byte[BODY_BYTES]);
            call(lookup);
            Wait.pause(PAUSE_MS);
        }
    }

    private void call(RemotingCommand request) throws IOException, InterruptedException {
        Peers.bodyOf(ownAddress, Peers.await(peers.call(ownAddress, request, TIMEOUT_MS)));
    }
}
