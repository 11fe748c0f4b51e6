package io.mqcontroller.jsonviews;

import io.mqcontroller.wire.MalformedFrameException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;

/** Accepts connections on a free local port, and serves one at a time. */
final class LoopbackServer implements AutoCloseable {
    private final ServerSocket listener = new ServerSocket(0, 50, InetAddress.getByName("127.0.0.1"));

    interface Protocol {
        void serve(Socket socket) throws IOException, MalformedFrameException;
    }

    LoopbackServer(Protocol protocol) throws IOException {
        Thread thread = new Thread(() -> accept(protocol), "loopback-server");
        thread.setDaemon(true);
        thread.start();
    }

    private void accept(Protocol protocol) {
        while (!listener.isClosed()) {
            try (Socket socket = listener.accept()) {
                // Nagle's algorithm would delay each reply by 40 ms.
                socket.setTcpNoDelay(true);
                protocol.serve(socket);
            } catch (IOException | MalformedFrameException closed) {
                // The client reports a failed connection, and a closed listener ends the loop.
            }
        }
    }

    String address() {
        return "127.0.0.1:" + listener.getLocalPort();
    }

    @Override
    public void close() throws IOException {
        listener.close();
    }
}
