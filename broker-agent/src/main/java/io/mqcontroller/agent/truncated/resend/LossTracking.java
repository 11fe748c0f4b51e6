package io.mqcontroller.agent.truncated.resend;

import io.mqcontroller.agent.clients.fencing.WritesInProgress;
import io.mqcontroller.agent.core.replica.SlaveRole;
import io.mqcontroller.agent.jobs.JobKind;
import io.mqcontroller.agent.jobs.JobScope;
import io.mqcontroller.agent.jobs.logging.BrokerLog;
import io.mqcontroller.agent.log.SavedRanges;
import io.mqcontroller.agent.peers.GroupIdentity;
import io.mqcontroller.agent.peers.Peers;
import io.mqcontroller.agent.replication.ConfirmedHaService;
import io.mqcontroller.agent.role.StoreRoleSwitch;
import io.mqcontroller.agent.truncated.RebuildRequests;
import io.mqcontroller.agent.truncated.TruncationService;
import io.mqcontroller.proto.controller.DurabilitySettings;
import java.io.IOException;
import java.time.Instant;
import java.util.Optional;
import java.util.function.Supplier;
import org.apache.rocketmq.broker.BrokerController;

/** Connects the {@link TruncationService} to a broker, and keeps the broker's {@link AckWatermark} current. */
public final class LossTracking {

    private final BrokerController broker;
    private final ConfirmedHaService replication;
    private final StoreRoleSwitch roles;
    private final WritesInProgress writes;
    private final Supplier<DurabilitySettings> settings;
    private final TruncationService truncations;

    public LossTracking(
            BrokerController broker,
            Peers peers,
            Supplier<String> ownAddress,
            ConfirmedHaService replication,
            StoreRoleSwitch roles,
            WritesInProgress writes,
            Supplier<DurabilitySettings> settings,
            RebuildRequests rebuilds) {
        this.broker = broker;
        this.replication = replication;
        this.roles = roles;
        this.writes = writes;
        this.settings = settings;
        ResendClient master = new ResendClient(
                peers,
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
    public void start(JobScope jobs) {
        try {
            updateWatermark();
        } catch (IOException | RuntimeException e) {
            new BrokerLog().warn("cannot record which messages were acknowledged: " + e, null);
        }
        jobs.add(JobKind.RECORD_ACKNOWLEDGED).repeat(this::updateWatermark);
        jobs.add(JobKind.REMOVE_SAVED_RANGES)
                .repeat(() -> replication.savedRanges().removeExpired(Instant.now(), truncations::isDisposable));
        truncations.start();
    }

    private void updateWatermark() throws IOException {
        replication
                .ackWatermark()
                .update(
                        settings.get().getAllAck(),
                        confirmedOffset(),
                        broker.getMessageStore().getMaxPhyOffset());
    }

    private long confirmedOffset() {
        if (roles.leading() != null) {
            long committed = replication.committedOffset();
            // The permit is checked afterwards: a fenced master acknowledges nothing, whatever its slaves have.
            return writes.mayBegin() ? committed : 0;
        }
        // With SYNC_FLUSH an acknowledgement also waits for the master's disk, which the confirm offset does not show.
        return roles.alignedEpoch() > 0 && !settings.get().getSyncFlush()
                ? broker.getMessageStore().getConfirmOffset()
                : 0;
    }
}
