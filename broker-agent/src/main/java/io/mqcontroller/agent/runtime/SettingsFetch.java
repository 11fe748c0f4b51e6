package io.mqcontroller.agent.runtime;

import io.mqcontroller.agent.jobs.JobKind;
import io.mqcontroller.agent.jobs.Wait;
import io.mqcontroller.proto.controller.CentralSettings;
import io.mqcontroller.proto.controller.CentralSettingsRequest;
import io.mqcontroller.proto.controller.ClientFrame;
import io.mqcontroller.proto.controller.ServerFrame;
import io.mqcontroller.proto.controller.StatusCode;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Asks the leader for a group's central settings, for a broker that is starting. It dials the current controllers concurrently, and any
 * other leader that they name. It does not wait for an election, because a broker must start without controllers.
 */
@NullMarked
public final class SettingsFetch {
    /** Follows the id of the hello. */
    private static final long REQUEST_ID = 2;

    private static final int MAX_CONNECTIONS = 32;

    private final Controllers controllers;
    private final ControllerAccess access;
    private final ClientFrame request;
    private final Map<String, Call> calls = new HashMap<>();
    private volatile boolean lookedUp;
    private boolean responded;
    private boolean ended;
    private @Nullable ServerFrame decisive;

    private SettingsFetch(Controllers controllers, ControllerAccess access, CentralSettingsRequest request) {
        this.controllers = controllers;
        this.access = access;
        this.request = ClientFrame.newBuilder()
                .setRequestId(REQUEST_ID)
                .setCentralSettings(request)
                .build();
    }

    /**
     * What a fetch has found.
     *
     * @param confirmed whether a leader has served the request
     * @param newer its settings, if they are newer than those of the request
     */
    public record Result(boolean confirmed, Optional<CentralSettings> newer) {}

    /** Returns as soon as the leader has responded, or no controller is left that could, and at the latest after the timeout. */
    public static Result run(
            Controllers controllers, ControllerAccess access, CentralSettingsRequest request, long timeoutMs) {
        SettingsFetch fetch = new SettingsFetch(controllers, access, request);
        long beganNanos = System.nanoTime();
        fetch.ask(controllers::current, timeoutMs);
        if (fetch.hasFoundNoController()) {
            // A former controller's address comes last, because it may belong to another cluster now, or never respond.
            fetch.ask(controllers::addresses, timeoutMs - Clock.msSince(beganNanos));
        }
        Optional<ServerFrame> served = fetch.end().filter(ServerFrame::hasCentralSettings);
        return new Result(
                served.isPresent(),
                served.map(response -> response.getCentralSettings().getSettings())
                        .filter(settings -> settings.getRevision() > request.getRevision()));
    }

    private void ask(Supplier<List<String>> addresses, long timeoutMs) {
        lookedUp = false;
        JobKind.LOOK_UP_HOST.execute(() -> {
            addresses.get().forEach(this::dial);
            lookedUp = true;
        });
        Wait.until(this::isOver, timeoutMs);
    }

    private synchronized boolean hasFoundNoController() {
        return !responded && isOver();
    }

    private synchronized void dial(String address) {
        if (!ended && !address.isEmpty() && !calls.containsKey(address) && calls.size() < MAX_CONNECTIONS) {
            Call call = new Call(address);
            calls.put(address, call);
            call.connection.open();
        }
    }

    private synchronized boolean isOver() {
        return decisive != null || (lookedUp && calls.values().stream().allMatch(call -> call.over));
    }

    private synchronized Optional<ServerFrame> end() {
        ended = true;
        calls.values().forEach(call -> call.connection.close());
        return Optional.ofNullable(decisive);
    }

    private synchronized void onResponse(Call call, ServerFrame response) {
        StatusCode code = response.getStatus().getCode();
        // No setting can be changed while a controller of 0.7.0, which does not know the request, is a member.
        if (code == StatusCode.OK || code == StatusCode.UNSUPPORTED) {
            decisive = response;
        } else {
            dial(response.getLeader().getAddress());
        }
        responded = true;
        call.over = true;
    }

    private final class Call implements ControllerConnection.Listener {
        private final ControllerConnection connection;
        private volatile boolean over;

        Call(String address) {
            connection = new ControllerConnection(address, access, controllers.hello(address, "starting broker"), this);
        }

        @Override
        public void greeted(ServerFrame hello) {
            connection.send(request);
        }

        @Override
        public void received(ServerFrame response) {
            if (response.getRequestId() == REQUEST_ID) {
                onResponse(this, response);
            }
        }

        @Override
        public void lost(String reason) {
            over = true;
        }
    }
}
