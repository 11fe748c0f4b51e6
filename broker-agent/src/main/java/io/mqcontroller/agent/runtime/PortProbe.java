package io.mqcontroller.agent.runtime;

import io.mqcontroller.agent.core.PortState;
import io.mqcontroller.agent.jobs.JobKind;
import io.mqcontroller.agent.jobs.TaskQueue;
import java.io.IOException;
import java.net.ConnectException;
import java.net.NoRouteToHostException;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.util.function.Consumer;

/** Tries whether a TCP port is open, one address at a time. */
final class PortProbe {
    private static final int CONNECT_TIMEOUT_MS = 500;

    private final TaskQueue probes = new TaskQueue(JobKind.PROBE_MASTER_PORT, 0);

    /**
     * @param outcome not called while another address is being tried
     */
    void probe(String address, Consumer<PortState> outcome) {
        probes.offer(() -> outcome.accept(stateOf(address)));
    }

    private static PortState stateOf(String address) {
        try (Socket socket = new Socket()) {
            socket.connect(HostLookup.resolve(address).get(0), CONNECT_TIMEOUT_MS);
            return PortState.OPEN;
        } catch (SocketTimeoutException | NoRouteToHostException e) {
            return PortState.UNREACHABLE;
        } catch (ConnectException e) {
            // Java has one exception for a refusal and for a network that can't be reached.
            return e.getMessage() != null && e.getMessage().contains("refused") ? PortState.REFUSED : PortState.UNKNOWN;
        } catch (IOException e) {
            return PortState.UNKNOWN;
        }
    }
}
