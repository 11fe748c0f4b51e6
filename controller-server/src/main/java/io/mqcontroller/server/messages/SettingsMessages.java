package io.mqcontroller.server.messages;

import io.mqcontroller.controller.api.ControllerService.ChangeBrokerSettings;
import io.mqcontroller.controller.decide.ChangeSettings;
import io.mqcontroller.controller.decide.ChangeSettings.Mode;
import io.mqcontroller.controller.decide.ChangeSettings.Proof;
import io.mqcontroller.controller.state.SettingsScope;
import io.mqcontroller.proto.controller.BrokerSettingsChangeRequest;
import io.mqcontroller.proto.controller.GroupName;
import io.mqcontroller.server.access.AccessControl;
import io.mqcontroller.server.access.Caller;
import io.mqcontroller.server.access.Right;
import io.mqcontroller.server.port.BadRequestException;
import io.mqcontroller.shared.broker.CentralKeys;
import io.mqcontroller.shared.broker.MessageBounds;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.NullMarked;

/** Validates the operators' requests about central broker settings. */
@NullMarked
public final class SettingsMessages {
    private SettingsMessages() {}

    public static SettingsScope scope(GroupName name) throws BadRequestException {
        if (!name.getCluster().isEmpty() || name.getBrokerName().isEmpty()) {
            AgentRequests.text("scope.cluster", name.getCluster());
        }
        if (!name.getBrokerName().isEmpty()) {
            AgentRequests.text("scope.broker_name", name.getBrokerName());
        }
        return SettingsScope.of(name);
    }

    public static ChangeBrokerSettings change(BrokerSettingsChangeRequest request, Caller caller, AccessControl access)
            throws BadRequestException {
        // Until authentication is enforced, callers without the role get here too.
        boolean authenticated = Right.OPERATE.isHeldBy(caller.role());
        Proof proof = authenticated
                ? Proof.AUTHENTICATED
                : access.ignoresCredentials() ? Proof.NOT_POSSIBLE : Proof.UNAUTHENTICATED;
        String author = authenticated ? caller.name() : caller.host();
        Mode mode =
                request.getDryRun() ? Mode.DRY_RUN : request.getConfirmed() ? Mode.CONFIRMED : Mode.UNLESS_HAZARDOUS;
        try {
            return new ChangeBrokerSettings(
                    scope(request.getScope()),
                    request.getNewScope(),
                    new ChangeSettings.Change(values(request), MessageBounds.printable(author), proof, mode));
        } catch (IllegalArgumentException e) {
            throw new BadRequestException("nothing was changed: " + e.getMessage());
        }
    }

    private static SortedMap<String, Optional<String>> values(BrokerSettingsChangeRequest request) {
        int keys = request.getSetCount() + request.getUnsetCount();
        if (keys == 0 || keys > ChangeSettings.MAX_KEYS) {
            throw new IllegalArgumentException("a change must name 1 to " + ChangeSettings.MAX_KEYS + " keys");
        }
        SortedMap<String, Optional<String>> values = new TreeMap<>();
        request.getSetMap().forEach((key, value) -> values.put(key, Optional.of(CentralKeys.require(key, value))));
        for (String key : request.getUnsetList()) {
            CentralKeys.requireKey(key);
            if (request.containsSet(key)) {
                throw new IllegalArgumentException(key + " is both set and unset");
            }
            values.put(key, Optional.empty());
        }
        return values;
    }
}
