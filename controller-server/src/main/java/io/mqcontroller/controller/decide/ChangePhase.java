package io.mqcontroller.controller.decide;

import io.mqcontroller.controller.state.BrokerSettings;
import io.mqcontroller.controller.state.ClusterMetadata;
import io.mqcontroller.controller.state.GroupKey;
import io.mqcontroller.controller.state.Lifecycle;
import io.mqcontroller.controller.state.Lifecycle.Phase;
import io.mqcontroller.controller.state.MetadataRecord;
import io.mqcontroller.controller.state.Refusal;
import io.mqcontroller.controller.state.SettingsScope;
import io.mqcontroller.proto.controller.CentralSettings;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/** Moves a group through its {@link Lifecycle}. */
@NullMarked
public final class ChangePhase {

    private ChangePhase() {}

    /** The phase that the group is in changes nothing, so a request can be repeated. */
    public static Decision<Lifecycle> decide(ClusterMetadata state, GroupKey key, Phase phase, String by, long wallMs) {
        Lifecycle now = state.lifecycleOf(key);
        if (now.phase() == phase) {
            return Decision.noChange(now);
        }
        if (phase == Phase.ADDING && now.isLeaving()) {
            return Decision.refused(
                    Refusal.PRECONDITION_FAILED,
                    key + " is " + now.phase().code() + "; run \"mqctl group retire " + key
                            + " --cancel --yes\" first");
        }
        Lifecycle next = now.enter(phase, wallMs, by);
        return Decision.of(List.of(new MetadataRecord.LifecycleChanged(key, next)), next);
    }

    /** Adds to the records of a decision what the creation or the removal of a group means for its lifecycle and its settings. */
    public static List<MetadataRecord> withConsequences(
            ClusterMetadata state, List<MetadataRecord> records, long wallMs) {
        List<MetadataRecord> all = new ArrayList<>(records);
        for (MetadataRecord record : records) {
            switch (record) {
                case MetadataRecord.GroupCreated created -> {
                    Lifecycle past = state.lifecycleOf(created.group());
                    if (past.isLeaving()) {
                        all.add(new MetadataRecord.LifecycleChanged(
                                created.group(), past.enter(Phase.SERVING, wallMs, "")));
                    }
                }
                case MetadataRecord.GroupRemoved removed -> {
                    Lifecycle last = state.lifecycleOf(removed.group());
                    if (last.phase() != Phase.SERVING) {
                        all.add(new MetadataRecord.LifecycleChanged(
                                removed.group(), afterRemoval(last, removed, wallMs)));
                    }
                    if (last.isLeaving()) {
                        withoutSettings(state.settings(), removed.group(), wallMs)
                                .ifPresent(all::add);
                    }
                }
                default -> {}
            }
        }
        return all;
    }

    /**
     * A later group of the same name must not inherit the settings of a retired one. A group that is only removed keeps them, because
     * its brokers may register again with their messages.
     */
    private static Optional<MetadataRecord> withoutSettings(BrokerSettings settings, GroupKey group, long wallMs) {
        SettingsScope scope = SettingsScope.of(group);
        return settings.own(scope).getSettingsCount() == 0
                ? Optional.empty()
                : Optional.of(new MetadataRecord.SettingsChanged(
                        scope,
                        CentralSettings.newBuilder()
                                .setRevision(settings.nextRevision(wallMs))
                                .build()));
    }

    private static Lifecycle afterRemoval(Lifecycle last, MetadataRecord.GroupRemoved removed, long wallMs) {
        return last.isLeaving()
                ? new Lifecycle(
                        Phase.RETIRED, wallMs, last.by(), removed.tombstone().nextBrokerId())
                : last.enter(Phase.SERVING, wallMs, "");
    }
}
