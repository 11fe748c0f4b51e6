package io.mqcontroller.agent.log.comparison;

import io.mqcontroller.agent.core.replica.SlaveRole;
import io.mqcontroller.agent.log.comparison.decide.ByteRange;
import io.mqcontroller.agent.metadata.SharedLedger;
import io.mqcontroller.agent.peers.GroupIdentity;
import io.mqcontroller.agent.peers.Peers;
import io.mqcontroller.agent.runtime.AgentRequest;
import io.netty.channel.ChannelHandlerContext;
import java.io.IOException;
import java.util.Map;
import java.util.function.Consumer;
import org.apache.rocketmq.remoting.netty.NettyRequestProcessor;
import org.apache.rocketmq.remoting.protocol.RemotingCommand;
import org.apache.rocketmq.remoting.protocol.ResponseCode;

/**
 * Sends and takes reports of slaves to their master on damaged logs: on their own, so that the master takes them out of
 * the SyncStateSet, or on the master's. A slave repeats a report until the damage is repaired; a report that is no
 * longer repeated is forgotten.
 */
public final class DamageReports implements NettyRequestProcessor {
    private static final long TIMEOUT_MS = 3_000;
    private static final String SLAVE = "slave";
    private static final String DAMAGED = "damaged";
    private static final String MASTER_FROM = "masterFrom";
    private static final String MASTER_TO = "masterTo";
    private static final String IN_SYNC = "inSync";

    private final GroupIdentity group;
    private final SharedLedger slaves;
    private final Consumer<ByteRange> ownDamage;

    /** @param ownDamage gets each range that a slave finds damaged in this broker's log; must not block */
    public DamageReports(GroupIdentity group, SharedLedger slaves, Consumer<ByteRange> ownDamage) {
        this.group = group;
        this.slaves = slaves;
        this.ownDamage = ownDamage;
    }

    /**
     * Reports to the master whether this slave's log is damaged; returns whether the slave has yet to leave the
     * SyncStateSet.
     */
    boolean tell(Peers peers, SlaveRole role, boolean damaged) throws IOException, InterruptedException {
        RemotingCommand request = notice(role);
        request.addExtField(DAMAGED, Boolean.toString(damaged));
        return Boolean.parseBoolean(send(peers, role, request).getExtFields().get(IN_SYNC));
    }

    /** Reports to the master that its own log is damaged in this range. */
    void tellOfMaster(Peers peers, SlaveRole role, ByteRange damage) throws IOException, InterruptedException {
        RemotingCommand request = notice(role);
        request.addExtField(MASTER_FROM, Long.toString(damage.from()));
        request.addExtField(MASTER_TO, Long.toString(damage.to()));
        send(peers, role, request);
    }

    private RemotingCommand notice(SlaveRole role) {
        RemotingCommand request = group.request(AgentRequest.DAMAGE_REPORT.code());
        request.addExtField(SLAVE, Long.toString(role.brokerId()));
        return request;
    }

    private static RemotingCommand send(Peers peers, SlaveRole role, RemotingCommand request)
            throws IOException, InterruptedException {
        RemotingCommand answer = Peers.await(peers.call(role.masterAddress(), request, TIMEOUT_MS));
        if (answer.getCode() != ResponseCode.SUCCESS || answer.getExtFields() == null) {
            throw new Peers.RejectedException(role.masterAddress(), answer);
        }
        return answer;
    }

    @Override
    public RemotingCommand processRequest(ChannelHandlerContext ctx, RemotingCommand request) {
        Map<String, String> fields = request.getExtFields() == null ? Map.of() : request.getExtFields();
        try {
            long slave = Long.parseLong(fields.get(SLAVE));
            if (fields.containsKey(MASTER_FROM)) {
                ownDamage.accept(
                        new ByteRange(Long.parseLong(fields.get(MASTER_FROM)), Long.parseLong(fields.get(MASTER_TO))));
            } else {
                slaves.tell(ledger -> ledger.onDamageReported(slave, Boolean.parseBoolean(fields.get(DAMAGED))));
            }
            RemotingCommand answer = RemotingCommand.createResponseCommand(ResponseCode.SUCCESS, null);
            answer.addExtField(IN_SYNC, Boolean.toString(slaves.ask(ledger -> ledger.mustLeave(slave))));
            return answer;
        } catch (IllegalArgumentException e) {
            return RemotingCommand.createResponseCommand(
                    ResponseCode.SYSTEM_ERROR, "a notice of a damaged log needs numbers: " + e.getMessage());
        }
    }

    @Override
    public boolean rejectRequest() {
        return false;
    }
}
