package io.mqcontroller.agent.rocketmq.resend;

import io.mqcontroller.agent.rocketmq.fencing.WritesInProgress;
import io.mqcontroller.agent.rocketmq.log.SavedRanges;
import io.mqcontroller.agent.rocketmq.logging.BrokerLog;
import io.mqcontroller.agent.rocketmq.peers.GroupIdentity;
import io.mqcontroller.agent.rocketmq.replication.ConfirmedHaService;
import io.mqcontroller.agent.rocketmq.replication.StoreRoleSwitch;
import io.mqcontroller.agent.runtime.AgentFailure;
import io.mqcontroller.agent.runtime.BrokerAgent;
import io.mqcontroller.agent.spi.Durability;
import io.mqcontroller.agent.spi.SlaveRole;
import io.mqcontroller.agent.truncation.RebuildRequests;
import io.mqcontroller.agent.truncation.TruncationService;
import java.io.IOException;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.apache.rocketmq.broker.BrokerController;

/** Connects the {@link TruncationService} to a broker, and keeps the broker's {@link AckWatermark} current. */
public final class LossTracking implements AutoCloseable {
    private static final long WATERMARK_PERIOD_MS = 100;

    private final BrokerController broker;
    private final ConfirmedHaService replication;
    private final StoreRoleSwitch roles;
    private final WritesInProgress writes;
    private final Supplier<Durability> settings;
    private final TruncationService truncations;
    private final ScheduledExecutorService timer =
            Executors.newSingleThreadScheduledExecutor(BrokerAgent.daemons("mqagent-ack-watermark"));
    private boolean failing;

    public LossTracking(
            BrokerController broker,
            Supplier<String> ownAddress,
            ConfirmedHaService replication,
            StoreRoleSwitch roles,
            WritesInProgress writes,
            Supplier<Durability> settings,
            RebuildRequests rebuilds) {
        this.broker = broker;
        this.replication = replication;
        this.roles = roles;
        this.writes = writes;
        this.settings = settings;
        ResendClient master = new ResendClient(
                () -> broker.getBrokerOuterAPI().getRemotingClient(),
                GroupIdentity.of(broker.getBrokerConfig()),
                () -> roles.leading() != null
                        ? Optional.of(ownAddress.get())
                        : Optional.ofNullable(roles.following()).map(SlaveRole::masterAddress));
        truncations = new TruncationService(new TruncationService.Host(
                SavedRanges.folderOf(broker.getMessageStoreConfig()),
                master,
                new ResentMessages(broker)::delayMsOfLevel,
                roles::alignedEpoch,
                settings,
                rebuilds::serve,
                new BrokerLog()));
    }

    public TruncationService truncations() {
        return truncations;
    }

    /** Needs a loaded store, and must precede the broker's first role. */
    public void start() {
        updateWatermark();
        timer.scheduleWithFixedDelay(
                AgentFailure.logged(this::updateWatermark, new BrokerLog()),
                WATERMARK_PERIOD_MS,
                WATERMARK_PERIOD_MS,
                TimeUnit.MILLISECONDS);
        truncations.start();
    }

    public void removeExpired() {
        replication.savedRanges().removeExpired(Instant.now(), truncations::isDisposable);
    }

    private void updateWatermark() {
        try {
            replication
                    .ackWatermark()
                    .update(
                            settings.get().allAck(),
                            confirmedOffset(),
                            broker.getMessageStore().getMaxPhyOffset());
            failing = false;
        } catch (IOException | RuntimeException e) {
            if (!failing) {
                new BrokerLog().warn("cannot record which messages were acknowledged: " + e, null);
            }
            failing = true;
        }
    }

    private long confirmedOffset() {
        if (roles.leading() != null) {
            long committed = replication.committedOffset();
            // The permit is checked afterwards: a fenced master acknowledges nothing, whatever its slaves have.
            return writes.mayBegin() ? committed : 0;
        }
        // With SYNC_FLUSH an acknowledgement also waits for the master's disk, which the confirm offset does not show.
        return roles.alignedEpoch() > 0 && !settings.get().syncFlush()
                ? broker.getMessageStore().getConfirmOffset()
                : 0;
    }

    @Override
    public void close() {
        timer.shutdown();
        truncations.close();
    }
}
