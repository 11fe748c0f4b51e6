package io.mqcontroller.agent.boot.warmup;

import io.mqcontroller.agent.jobs.logging.BrokerLog;
import io.mqcontroller.agent.log.MasterLog;
import io.mqcontroller.agent.peers.Peers;
import org.apache.rocketmq.remoting.protocol.RemotingCommand;
import org.apache.rocketmq.remoting.protocol.RequestCode;
import org.jspecify.annotations.NullMarked;

/**
 * Sends a starting broker the requests that joining slaves send to a master. A slave serves no requests, so its TLS, authentication and
 * serializers would otherwise first run at its promotion, while sends wait for those slaves.
 *
 * @param ownLog this broker's commit log, read through its port
 */
@NullMarked
public record PromotionWarmUp(Peers peers, String ownAddress, MasterLog ownLog, boolean secured) implements Runnable {
    private static final long TIMEOUT_MS = 3_000;

    @Override
    public void run() {
        try {
            JsonWarmUp.run();
            ownLog.leads();
            RemotingCommand delays = RemotingCommand.createRequestCommand(RequestCode.GET_ALL_DELAY_OFFSET, null);
            Peers.bodyOf(ownAddress, Peers.await(peers.call(ownAddress, delays, TIMEOUT_MS)));
            ownLog.epochs();
            ownLog.holds(0, new byte[1]);
            RequestWarmUp.initializeClasses();
            ownLog.outline();
            if (secured) {
                RequestWarmUp.run(peers, ownAddress);
            }
        } catch (Exception e) {
            new BrokerLog().info("the warm-up ended early, so the first promotion may be slower: " + e);
        }
    }
}
