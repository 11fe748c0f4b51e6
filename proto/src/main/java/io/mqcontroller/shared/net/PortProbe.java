package io.mqcontroller.shared.net;

import java.io.IOException;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.NoRouteToHostException;
import java.net.Proxy;
import java.net.Socket;
import java.net.SocketTimeoutException;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Tells a lost machine from a silent process, by connecting to a TCP port. The two kernels complete the handshake on their own, so neither
 * a pause of the listening process nor one of the probing process makes a probe fail.
 */
@NullMarked
public final class PortProbe {
    private PortProbe() {}

    /**
     * Blocks for up to the timeout.
     *
     * @param source the local address; null lets the system choose
     */
    public static PortState stateOf(InetSocketAddress address, @Nullable InetSocketAddress source, long timeoutMs) {
        try (Socket socket = new Socket(Proxy.NO_PROXY)) {
            if (source != null) {
                socket.bind(source);
            }
            socket.connect(address, Math.clamp(timeoutMs, 1, Integer.MAX_VALUE));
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
