package io.mqcontroller.agent.rocketmq.comparison;

import io.mqcontroller.agent.core.comparison.ByteRange;
import io.mqcontroller.agent.rocketmq.peers.GroupIdentity;
import io.mqcontroller.agent.rocketmq.peers.Peers;
import io.mqcontroller.agent.runtime.AgentRequest;
import io.mqcontroller.agent.spi.SlaveRole;
import io.netty.channel.ChannelHandlerContext;
import java.io.IOException;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.IntSupplier;
import java.util.function.Supplier;
import org.apache.rocketmq.remoting.netty.NettyRequestProcessor;
import org.apache.rocketmq.remoting.protocol.RemotingCommand;
import org.apache.rocketmq.remoting.protocol.ResponseCode;

/**
 * Sends and takes reports of slaves to their master on damaged logs: on their own, so that the master takes them out of
 * the SyncStateSet, or on the master's. A slave repeats a report until the damage is repaired; a report that is no
 * longer repeated is forgotten.
 */
public final class DamageReports implements NettyRequestProcessor {
    private static final long FORGOTTEN_AFTER_NANOS = TimeUnit.SECONDS.toNanos(10);
    private static final long TIMEOUT_MS = 3_000;
    private static final String SLAVE = "slave";
    private static final String DAMAGED = "damaged";
    private static final String MASTER_FROM = "masterFrom";
    private static final String MASTER_TO = "masterTo";
    private static final String IN_SYNC = "inSync";

    private final GroupIdentity group;
    private final Supplier<Set<Long>> syncStateSet;
    private final IntSupplier minimum;
    private final Consumer<ByteRange> ownDamage;
    private final Map<Long, Long> damagedSlaves = new ConcurrentHashMap<>();

    /**
     * @param syncStateSet the set that counts for acknowledgements now
     * @param minimum the fewest members with which the master accepts writes
     * @param ownDamage gets each range that a slave finds damaged in this broker's log; must not block
     */
    public DamageReports(
            GroupIdentity group, Supplier<Set<Long>> syncStateSet, IntSupplier minimum, Consumer<ByteRange> ownDamage) {
        this.group = group;
        this.syncStateSet = syncStateSet;
        this.minimum = minimum;
        this.ownDamage = ownDamage;
    }

    /** A damaged slave still stores new messages, so it is kept out of the SyncStateSet only if the group can write without it. */
    public boolean keepsOut(long slave) {
        return isDamaged(slave)
                && syncStateSet.get().stream()
                                .filter(member -> !isDamaged(member))
                                .count()
                        >= minimum.getAsInt();
    }

    /** Whether this slave has reported that its log is damaged, and not yet that it is repaired. */
    boolean isDamaged(long slave) {
        Long toldNanos = damagedSlaves.get(slave);
        return toldNanos != null && System.nanoTime() - toldNanos < FORGOTTEN_AFTER_NANOS;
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
            } else if (Boolean.parseBoolean(fields.get(DAMAGED))) {
                damagedSlaves.put(slave, System.nanoTime());
            } else {
                damagedSlaves.remove(slave);
            }
            RemotingCommand answer = RemotingCommand.createResponseCommand(ResponseCode.SUCCESS, null);
            answer.addExtField(IN_SYNC, Boolean.toString(syncStateSet.get().contains(slave) && keepsOut(slave)));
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
