package io.mqcontroller.agent.truncated.resend;

import io.mqcontroller.agent.log.LogRecord;
import io.mqcontroller.agent.peers.GroupIdentity;
import io.mqcontroller.agent.peers.Peers;
import io.mqcontroller.agent.runtime.AgentRequest;
import io.mqcontroller.agent.truncated.ResendTarget;
import io.mqcontroller.agent.truncated.ResendTarget.Receipt;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.apache.rocketmq.remoting.protocol.RemotingCommand;
import org.apache.rocketmq.remoting.protocol.ResponseCode;

/**
 * Sends truncated messages to the master's agent, over the master's client port.
 *
 * @param master its address now, which may be this broker's; empty: none is known
 */
public record ResendClient(Peers peers, GroupIdentity group, Supplier<Optional<String>> master)
        implements ResendTarget {
    private static final long TIMEOUT_MS = 10_000;

    @Override
    public Receipt check(long masterOffset, List<LogRecord> batch) throws IOException, InterruptedException {
        return call(AgentRequest.RESEND_CHECK, new ResendProtocol.Batch(masterOffset, batch));
    }

    @Override
    public Receipt store(long masterOffset, List<LogRecord> batch) throws IOException, InterruptedException {
        return call(AgentRequest.RESEND_STORE, new ResendProtocol.Batch(masterOffset, batch));
    }

    private Receipt call(AgentRequest kind, ResendProtocol.Batch batch) throws IOException, InterruptedException {
        String address =
                master.get().orElseThrow(() -> new IOException("the group has no master; resend when it has one"));
        RemotingCommand request = group.request(kind.code());
        request.setBody(ResendProtocol.encode(batch));
        RemotingCommand response;
        try {
            response = Peers.await(peers.callNow(address, request, TIMEOUT_MS));
        } catch (Peers.UnreachableException e) {
            throw new IOException("the master " + e.getMessage() + "; resend again to continue", e);
        }
        if (Peers.lacksSupport(response)) {
            throw new IOException("the master " + address + " needs this release's agent and this broker's credentials;"
                    + " switch over to this replica and resend again: " + response.getRemark());
        } else if (response.getCode() != ResponseCode.SUCCESS) {
            throw new IOException("the master " + address + " did not confirm the messages; resend again to continue: "
                    + response.getRemark());
        }
        return ResendProtocol.decodeReceipt(response.getBody(), batch.records().size());
    }
}
