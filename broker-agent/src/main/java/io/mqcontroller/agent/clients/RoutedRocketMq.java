package io.mqcontroller.agent.clients;

import io.mqcontroller.agent.clients.admission.AdmissionSettings;
import io.mqcontroller.agent.clients.forwarding.RoutedBroker;
import io.mqcontroller.agent.clients.retries.LogTip;
import io.mqcontroller.agent.compat.ClientInternals;
import io.mqcontroller.agent.compat.StoreInternals;
import io.mqcontroller.agent.core.CommitRule;
import io.mqcontroller.agent.core.EpochHistory;
import io.mqcontroller.agent.core.ProducerTimeouts;
import io.mqcontroller.agent.metadata.FollowedMaster;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.apache.rocketmq.broker.BrokerController;
import org.jspecify.annotations.NullMarked;

/** Presents a RocketMQ broker to the dispatcher. */
@NullMarked
public record RoutedRocketMq(
        BrokerController broker,
        Supplier<String> address,
        Supplier<CommitRule> rule,
        Supplier<Optional<EpochHistory.Start>> epoch,
        Staleness staleness,
        Supplier<Optional<String>> otherMaster,
        boolean failsUnconfirmedSends,
        ProducerTimeouts producerTimeouts)
        implements RoutedBroker {
    @Override
    public String ownAddress() {
        return address.get();
    }

    @Override
    public CommitRule commitRule() {
        return rule.get();
    }

    @Override
    public AdmissionSettings admissionSettings() {
        return new AdmissionSettings(
                broker.getBrokerConfig(), broker.getMessageStoreConfig(), failsUnconfirmedSends, producerTimeouts);
    }

    @Override
    public Optional<FollowedMaster> followedMaster() {
        return staleness.tables().master();
    }

    @Override
    public Optional<LogTip> logTip() {
        return epoch.get()
                .map(newest ->
                        new LogTip(newest.epoch(), broker.getMessageStore().getMaxPhyOffset()));
    }

    @Override
    public CompletableFuture<Boolean> confirm(OptionalLong logEnd) {
        return new Confirmations(StoreInternals.innermost(broker.getMessageStore())).of(logEnd);
    }

    @Override
    public Optional<String> lookUpMaster() {
        return otherMaster.get();
    }

    @Override
    public boolean hasStaleOffsets() {
        return staleness.ofOffsets();
    }

    @Override
    public boolean hasStaleLog() {
        return staleness.ofRole();
    }

    @Override
    public boolean hasProducer(String clientId) {
        return broker.getProducerManager().findChannel(clientId) != null;
    }

    @Override
    public void wakePolls() {
        ClientInternals.wakePolls(broker);
    }
}
