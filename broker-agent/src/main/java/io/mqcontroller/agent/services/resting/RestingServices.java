package io.mqcontroller.agent.services.resting;

import io.mqcontroller.agent.compat.ClientInternals;
import io.mqcontroller.agent.compat.PollingInternals;
import io.mqcontroller.agent.compat.PollingInternals.PollTimeouts;
import io.mqcontroller.agent.jobs.Activity;
import io.netty.channel.ChannelHandlerContext;
import java.util.List;
import org.apache.rocketmq.broker.BrokerController;
import org.apache.rocketmq.broker.latency.BrokerFastFailure;
import org.apache.rocketmq.remoting.pipeline.RequestPipeline;
import org.apache.rocketmq.remoting.protocol.RemotingCommand;

/**
 * Installs the resting services of a broker, and defers those that end long polls at their timeouts. Each of these polls 50 times a
 * second, so it begins only with the first request that it may have to hold.
 */
public final class RestingServices implements RequestPipeline {
    private final List<Deferred> deferred;

    private record Deferred(int requestCode, PollTimeouts timeouts, Activity activity) {}

    /** To be called before the broker is initialized. */
    public RestingServices(BrokerController broker) {
        PollingInternals.replacePopBuffer(broker, new PopBuffer(broker));
        deferred = PollingInternals.pollTimeouts(broker).stream()
                .flatMap(timeouts -> ClientInternals.requestCode(timeouts.request()).stream()
                        .map(code -> new Deferred(code, timeouts, new Activity())))
                .toList();
    }

    public static BrokerFastFailure fastFailure(BrokerController broker) {
        return new FastFailure(broker);
    }

    /** To be called just before the broker starts its services. */
    public void start() {
        for (Deferred each : deferred) {
            PollTimeouts timeouts = each.timeouts();
            PollingInternals.startAfter(
                    timeouts.service(),
                    () -> each.activity()
                            .rest(() -> timeouts.service().isStopped()
                                    || timeouts.holdsPolls().getAsBoolean()));
        }
    }

    /** To be called before the broker stops its services. */
    public void stop() {
        deferred.forEach(each -> each.activity().end());
    }

    @Override
    public void execute(ChannelHandlerContext ctx, RemotingCommand request) {
        for (Deferred each : deferred) {
            if (each.requestCode() == request.getCode()) {
                each.activity().end();
            }
        }
    }
}
