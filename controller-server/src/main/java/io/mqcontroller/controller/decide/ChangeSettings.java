package io.mqcontroller.controller.decide;

import io.mqcontroller.controller.state.BrokerGroup;
import io.mqcontroller.controller.state.BrokerSettings;
import io.mqcontroller.controller.state.ClusterMetadata;
import io.mqcontroller.controller.state.MetadataRecord;
import io.mqcontroller.controller.state.Refusal;
import io.mqcontroller.controller.state.SettingsScope;
import io.mqcontroller.proto.controller.AgentStatus;
import io.mqcontroller.proto.controller.BrokerSettingsChangeReply;
import io.mqcontroller.proto.controller.CentralSetting;
import io.mqcontroller.proto.controller.CentralSettings;
import io.mqcontroller.proto.controller.SettingChange;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.function.Function;
import org.jspecify.annotations.NullMarked;

/** Sets and removes the central settings of one scope, all or none. Their keys and values have been checked before. */
@NullMarked
public final class ChangeSettings {
    public static final int MAX_KEYS = 100;

    /** Of all scopes together, so that one response can list them. */
    private static final int MAX_BYTES = 2 << 20;

    private static final int MAX_NAMED_GROUPS = 20;

    /** No clock gives a revision this high. An agent that reports one must not make the next revision overflow. */
    private static final long MAX_REPORTED_REVISION = 1L << 62;

    /** Says whether the controllers know who asks. */
    public enum Proof {
        AUTHENTICATED,
        UNAUTHENTICATED,
        /** The controller has no users, so no client could have authenticated. */
        NOT_POSSIBLE
    }

    /** Says whether the change is to be made. */
    public enum Mode {
        DRY_RUN,
        UNLESS_HAZARDOUS,
        CONFIRMED
    }

    /** @param values by key; an empty value removes the setting */
    public record Change(SortedMap<String, Optional<String>> values, String author, Proof proof, Mode mode) {}

    private final BrokerSettings before;
    private final SettingsScope scope;
    private final Change change;

    private ChangeSettings(BrokerSettings before, SettingsScope scope, Change change) {
        this.before = before;
        this.scope = scope;
        this.change = change;
    }

    /** @param reports what the agents of a group have last reported */
    public static Decision<BrokerSettingsChangeReply> decide(
            ClusterMetadata state,
            SettingsScope scope,
            Change change,
            Function<BrokerGroup, List<AgentStatus>> reports,
            long wallMs) {
        return new ChangeSettings(state.settings(), scope, change)
                .decide(SettingsScopes.groupsIn(state, scope), reports, wallMs);
    }

    private Decision<BrokerSettingsChangeReply> decide(
            List<BrokerGroup> groups, Function<BrokerGroup, List<AgentStatus>> reports, long wallMs) {
        CentralSettings.Builder changed = changed(wallMs);
        BrokerSettings after = before.with(scope, changed.build());
        Optional<String> obstacle = protectedSetting(after).or(() -> excess(after));
        if (obstacle.isPresent()) {
            return Decision.refused(Refusal.PRECONDITION_FAILED, obstacle.get() + "; nothing was changed");
        }
        SettingHazards hazards =
                new SettingHazards(before, after, change.values().keySet());
        hazards.checkValues(scope);
        long unrecorded = 0;
        for (BrokerGroup group : groups) {
            List<AgentStatus> agents = reports.apply(group);
            hazards.checkGroup(group, agents);
            for (AgentStatus agent : agents) {
                long held = Math.min(agent.getSettings().getRevision(), MAX_REPORTED_REVISION);
                if (held > before.revisionOf(group.key())) {
                    hazards.replacesUnrecorded(group);
                    unrecorded = Math.max(unrecorded, held);
                }
            }
        }
        BrokerSettingsChangeReply.Builder reply =
                BrokerSettingsChangeReply.newBuilder().setScope(scope.name()).addAllHazards(hazards.texts());
        change.values().forEach((key, value) -> reply.addChanges(describe(key, value)));
        reply.setStored(change.mode() == Mode.CONFIRMED
                || (change.mode() == Mode.UNLESS_HAZARDOUS && reply.getHazardsCount() == 0));
        boolean same = changed.getSettingsList().equals(before.own(scope).getSettingsList());
        if (!reply.getStored() || (same && unrecorded == 0)) {
            return Decision.noChange(reply.build());
        }
        changed.setRevision(Math.max(before.nextRevision(wallMs), unrecorded + 1));
        return Decision.of(List.of(new MetadataRecord.SettingsChanged(scope, changed.build())), reply.build());
    }

    /** A value that is set again keeps its author, unless that makes it acceptable to brokers with ACLs. */
    private CentralSettings.Builder changed(long wallMs) {
        SortedMap<String, CentralSetting> settings = BrokerSettings.byKey(before.own(scope));
        boolean authenticated = change.proof() == Proof.AUTHENTICATED;
        change.values().forEach((key, value) -> {
            CentralSetting old = settings.get(key);
            if (value.isEmpty()) {
                settings.remove(key);
            } else if (old == null
                    || !old.getValue().equals(value.get())
                    || (authenticated && !old.getAuthenticated())) {
                settings.put(
                        key,
                        CentralSetting.newBuilder()
                                .setKey(key)
                                .setValue(value.get())
                                .setScope(scope.name())
                                .setAuthor(change.author())
                                .setAuthenticated(authenticated)
                                .setAtWallMs(wallMs)
                                .build());
            }
        });
        return CentralSettings.newBuilder().addAllSettings(settings.values());
    }

    /** A broker with ACLs rejects the value of an unauthenticated author, but cannot tell who has taken the previous one away. */
    private Optional<String> protectedSetting(BrokerSettings after) {
        return change.values().keySet().stream()
                .filter(key -> change.proof() == Proof.UNAUTHENTICATED
                        && !before.effective(scope, key).equals(after.effective(scope, key)))
                .flatMap(key -> before.effective(scope, key).stream())
                .filter(CentralSetting::getAuthenticated)
                .findFirst()
                .map(setting -> setting.getKey() + " was set by the authenticated user " + setting.getAuthor()
                        + ", so changing it needs an operator's credentials");
    }

    private Optional<String> excess(BrokerSettings after) {
        if (after.own(scope).getSettingsCount() > MAX_KEYS) {
            return Optional.of(scope + " would have more than " + MAX_KEYS + " settings; remove some");
        }
        long bytes = bytesOf(after);
        return bytes > MAX_BYTES && bytes > bytesOf(before)
                ? Optional.of("all central settings together would exceed " + (MAX_BYTES >> 20)
                        + " MiB; set common values for the cluster instead of each group")
                : Optional.empty();
    }

    private static long bytesOf(BrokerSettings settings) {
        return settings.scopes().values().stream()
                .flatMap(own -> own.getSettingsList().stream())
                .mapToLong(CentralSetting::getSerializedSize)
                .sum();
    }

    private SettingChange describe(String key, Optional<String> value) {
        SettingChange.Builder described = SettingChange.newBuilder().setKey(key);
        BrokerSettings.find(before.own(scope), key).ifPresent(old -> described.setValueBefore(old.getValue()));
        value.ifPresent(described::setValue);
        if (scope.isCluster()) {
            before.scopes().entrySet().stream()
                    .filter(other -> other.getKey().cluster().equals(scope.cluster())
                            && !other.getKey().isCluster()
                            && BrokerSettings.find(other.getValue(), key).isPresent())
                    .map(Map.Entry::getKey)
                    .limit(MAX_NAMED_GROUPS)
                    .forEach(group -> described.addOverriddenIn(group.brokerName()));
        }
        return described.build();
    }
}
