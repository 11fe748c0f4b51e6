package io.mqcontroller.it.scenario;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.mqcontroller.it.broker.Broker;
import io.mqcontroller.it.remoting.RemotingClient;
import io.mqcontroller.it.remoting.RemotingFrame;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.security.GeneralSecurityException;
import java.util.Base64;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import javax.net.SocketFactory;

/**
 * Sends single requests to a broker, from a chosen loopback address.
 *
 * @param user empty: the requests are not signed
 */
record ApplicationClient(String source, String user, String secret, SocketFactory sockets) {
    static final String TOPIC = "orders";

    static final int SEND_MESSAGE = 10;
    static final Map<String, String> SEND_FIELDS = Map.of(
            "producerGroup", "p",
            "topic", TOPIC,
            "defaultTopic", "TBW102",
            "defaultTopicQueueNums", "1",
            "queueId", "0",
            "sysFlag", "0",
            "bornTimestamp", "1",
            "flag", "0");

    private static final int REPEATED_SEND = 19_100;
    private static final int TIMEOUT_MS = 30_000;

    ApplicationClient(String source, String user, String secret) {
        this(source, user, secret, SocketFactory.getDefault());
    }

    /** Connects to a port of the broker's machine. */
    Socket connect(Broker broker, int port) throws IOException {
        Socket socket = sockets.createSocket(
                InetAddress.getByName(broker.host().address()), port, InetAddress.getByName(source), 0);
        socket.setSoTimeout(TIMEOUT_MS);
        return socket;
    }

    RemotingFrame call(Broker broker, int code, Map<String, String> fields, String body)
            throws IOException, GeneralSecurityException {
        return call(broker, code, "", fields, body);
    }

    /** Sends the message as a forwarder repeats it, whose commit log ended at this offset before the first attempt. */
    RemotingFrame repeat(Broker broker, long offset, Map<String, String> fields, String body)
            throws IOException, GeneralSecurityException {
        return call(broker, REPEATED_SEND, " _mqcRepeats=" + SEND_MESSAGE + ",999999," + offset, fields, body);
    }

    private RemotingFrame call(Broker broker, int code, String remark, Map<String, String> fields, String body)
            throws IOException, GeneralSecurityException {
        SortedMap<String, String> all = new TreeMap<>(fields);
        if (!user.isEmpty()) {
            all.put("AccessKey", user);
            Mac mac = Mac.getInstance("HmacSHA1");
            mac.init(new SecretKeySpec(secret.getBytes(UTF_8), "HmacSHA1"));
            byte[] signature = mac.doFinal((String.join("", all.values()) + body).getBytes(UTF_8));
            all.put("Signature", Base64.getEncoder().encodeToString(signature));
        }
        try (Socket socket = connect(broker, broker.port())) {
            socket.getOutputStream()
                    .write(new RemotingFrame(
                                    code, 0, 1, remark, all, body.getBytes(UTF_8), RemotingFrame.HeaderType.BINARY)
                            .encode());
            return RemotingClient.readFrame(new DataInputStream(socket.getInputStream()));
        }
    }

    RemotingFrame send(Broker broker, String body) throws IOException, GeneralSecurityException {
        return call(broker, SEND_MESSAGE, SEND_FIELDS, body);
    }
}
