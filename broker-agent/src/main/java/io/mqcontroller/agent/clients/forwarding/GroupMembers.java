package io.mqcontroller.agent.clients.forwarding;

import io.mqcontroller.agent.peers.NameServers;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.apache.rocketmq.broker.BrokerController;
import org.apache.rocketmq.common.MixAll;

/** The other brokers of this broker's group, as the name servers tell them to clients. */
public final class GroupMembers {
    private final NameServers nameServers;
    private final Supplier<String> ownAddress;

    public GroupMembers(BrokerController broker, Supplier<String> ownAddress) {
        nameServers = new NameServers(broker);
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
        try {
            return nameServers.groupMembers();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return Map.of();
        }
    }
}
