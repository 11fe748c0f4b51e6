package io.mqcontroller.wire.remoting;

import java.io.IOException;
import javax.net.SocketFactory;

/** Asks a running broker of any release for its configuration or state, as {@code mqadmin} does. Read-only. */
public enum BrokerQuestion {
    /** Asks for the configuration, as properties. */
    CONFIGURATION(26),
    /**
     * Asks for the state: begin and end of its log, free disk space, and much more, as a JSON object with an object {@code
     * table} of texts.
     */
    RUNTIME_INFO(28);

    private final int requestCode;

    BrokerQuestion(int requestCode) {
        this.requestCode = requestCode;
    }

    /**
     * Blocks until the answer is there.
     *
     * @param timeoutMs for the connection, and again for each piece of the answer
     * @throws IOException also if the broker refuses, or if what answers is none
     */
    public byte[] ask(String host, int port, int timeoutMs) throws IOException {
        try (BlockingConnection broker = new BlockingConnection(host, port, SocketFactory.getDefault(), timeoutMs)) {
            BlockingConnection.Response response = broker.call(request());
            if (response.code() != ResponseCode.SUCCESS) {
                throw new IOException("the broker rejected the request with code " + response.code());
            }
            return response.body();
        }
    }

    public Answer request() {
        return Answer.of(requestCode, "");
    }
}
