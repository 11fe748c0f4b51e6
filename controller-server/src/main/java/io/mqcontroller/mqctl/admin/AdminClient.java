package io.mqcontroller.mqctl.admin;

import io.mqcontroller.wire.client.CallException;
import io.mqcontroller.wire.client.Endpoint;
import io.mqcontroller.wire.client.ExitCode;
import io.mqcontroller.wire.client.Login;
import io.mqcontroller.wire.remoting.Answer;
import io.mqcontroller.wire.remoting.BlockingConnection;
import io.mqcontroller.wire.remoting.BlockingConnection.Response;
import io.mqcontroller.wire.remoting.RequestSignature;
import io.mqcontroller.wire.remoting.ResponseCode;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import javax.net.SocketFactory;
import javax.net.ssl.SSLException;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;

/** Signs requests, sends them over one connection for each server, and turns failures into errors for the operator. */
public final class AdminClient implements AutoCloseable {
    private static final int NO_PERMISSION = 16;

    /** A broker waits this long for its slaves, or for a consumer. */
    private static final int BROKER_WAIT_MS = 10_000;

    private final SocketFactory sockets;
    private final Optional<Login.User> user;
    private final int timeoutMs;
    private final Map<Endpoint, BlockingConnection> open = new HashMap<>();

    AdminClient(SocketFactory sockets, Optional<Login.User> user, int timeoutMs) {
        this.sockets = sockets;
        this.user = user;
        this.timeoutMs = (int) Math.min(Integer.MAX_VALUE, (long) timeoutMs + BROKER_WAIT_MS);
    }

    /** @param tolerated the response codes that are no error, beside success */
    Response call(Endpoint server, Answer request, int... tolerated) throws CallException {
        String what = "request " + request.code()
                + request.namesAndValues().map(fields -> " " + fields).orElse("");
        user.ifPresent(admin -> RequestSignature.sign(request, admin.name(), admin.secret()));
        Response response = send(server, request);
        if (response.code() != ResponseCode.SUCCESS
                && IntStream.of(tolerated).noneMatch(code -> code == response.code())) {
            throw new CallException(
                    ExitCode.FAILED,
                    server + " rejected " + what + " with code " + response.code() + ": "
                            + response.header().remark()
                            + (response.code() == NO_PERMISSION
                                    ? "; give --tools-file with an administrator of all brokers"
                                    : ""));
        }
        return response;
    }

    private Response send(Endpoint server, Answer request) throws CallException {
        try {
            BlockingConnection connection = open.get(server);
            if (connection == null) {
                connection = new BlockingConnection(server.host(), server.port(), sockets, timeoutMs);
                open.put(server, connection);
            }
            return connection.call(request);
        } catch (IOException e) {
            close();
            throw new CallException(
                    ExitCode.UNAVAILABLE,
                    "no response from " + server + ": " + e.getMessage()
                            + (e instanceof SSLException
                                    ? "; if it has no certificate of your CA, add --no-broker-tls"
                                    : ""));
        }
    }

    /** A missing node if the response has no body. */
    JsonNode json(Endpoint server, Answer request, int... tolerated) throws CallException {
        try {
            return RocketMqJson.MAPPER.readTree(call(server, request, tolerated).body());
        } catch (JacksonException e) {
            throw new CallException(
                    ExitCode.FAILED,
                    "cannot read the response of " + server + " to request " + request.code() + ": " + e.getMessage());
        }
    }

    /** The next request connects again. */
    @Override
    public void close() {
        open.values().forEach(BlockingConnection::close);
        open.clear();
    }
}
