package io.mqcontroller.agent.rocketmq.forwarding;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.apache.rocketmq.broker.BrokerController;
import org.apache.rocketmq.common.BrokerConfig;
import org.apache.rocketmq.common.MixAll;
import org.apache.rocketmq.remoting.exception.RemotingException;
import org.apache.rocketmq.remoting.protocol.body.BrokerMemberGroup;

/** The other brokers of this broker's group, as the name servers tell them to clients. */
public final class GroupMembers {
    private final BrokerController broker;
    private final Supplier<String> ownAddress;

    public GroupMembers(BrokerController broker, Supplier<String> ownAddress) {
        this.broker = broker;
        this.ownAddress = ownAddress;
    }

    /** The master, if it is another broker. */
    public Optional<String> otherMaster() {
        return Optional.ofNullable(byId().get(MixAll.MASTER_ID)).filter(this::isOther);
    }

    public boolean listThisBrokerAsMaster() {
        return ownAddress.get().equals(byId().get(MixAll.MASTER_ID));
    }

    public List<String> others() {
        return byId().values().stream().filter(this::isOther).toList();
    }

    private boolean isOther(String address) {
        return !address.equals(ownAddress.get());
    }

    /** By their ids there; none if the name servers don't answer. */
    private Map<Long, String> byId() {
        BrokerConfig config = broker.getBrokerConfig();
        try {
            BrokerMemberGroup members = broker.getBrokerOuterAPI()
                    .syncBrokerMemberGroup(
                            config.getBrokerClusterName(), config.getBrokerName(), config.isCompatibleWithOldNameSrv());
            return members == null ? Map.of() : members.getBrokerAddrs();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return Map.of();
        } catch (RemotingException notNow) {
            return Map.of();
        }
    }
}
