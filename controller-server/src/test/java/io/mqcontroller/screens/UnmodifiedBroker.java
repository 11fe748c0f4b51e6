package io.mqcontroller.screens;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.mqcontroller.server.remoting.RequestCode;
import io.mqcontroller.wire.remoting.Answer;
import io.mqcontroller.wire.remoting.BlockingConnection;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.Objects;
import java.util.Set;
import javax.net.SocketFactory;
import org.jspecify.annotations.Nullable;

/** Plays a broker without the agent, over RocketMQ's protocol. */
final class UnmodifiedBroker extends ScriptedBroker {
    private static final int CALL_TIMEOUT_MS = 20_000;

    private @Nullable BlockingConnection connection;
    private BlockingConnection.@Nullable Response lastResponse;

    UnmodifiedBroker(ScriptedGroup group, long id, String host, int port) {
        super(group, id, host, port);
    }

    @Override
    void join() {
        require(request(RequestCode.APPLY_BROKER_ID)
                .with("appliedBrokerId", id)
                .with("registerCheckCode", address + ";1"));
        require(request(RequestCode.REGISTER_BROKER).with("brokerAddress", address));
        beat();
    }

    @Override
    void askForMaster() {
        require(request(RequestCode.ELECT_MASTER));
    }

    @Override
    synchronized void alterSyncStateSet(Set<Long> members) {
        require(request(RequestCode.GET_REPLICA_INFO));
        BlockingConnection.Response info = Objects.requireNonNull(lastResponse);
        String body = new String(info.body(), UTF_8).replaceFirst("\\[.*]", members.toString());
        require(request(RequestCode.ALTER_SYNC_STATE_SET)
                .with("masterBrokerId", id)
                .with("masterEpoch", info.header().fields().getOrDefault("masterEpoch", ""))
                .withBody(body.getBytes(UTF_8)));
    }

    @Override
    void sendHeartbeat() throws IOException {
        call(request(RequestCode.BROKER_HEARTBEAT)
                .with("brokerAddr", address)
                .with("maxOffset", 0)
                .with("heartbeatTimeoutMills", TIMEOUT_MS));
    }

    private Answer request(int code) {
        return Answer.of(code, "")
                .with("clusterName", ScriptedCluster.NAME)
                .with("brokerName", group.name)
                .with("brokerId", id);
    }

    private void require(Answer request) {
        insist(() -> call(request));
    }

    /** Returns the rejection, or an empty text. */
    private synchronized String call(Answer request) throws IOException {
        if (connection == null) {
            InetSocketAddress leader = group.cluster.leaderAddress();
            connection = new BlockingConnection(
                    leader.getHostString(), leader.getPort(), SocketFactory.getDefault(), CALL_TIMEOUT_MS);
        }
        BlockingConnection.Response response = connection.call(request);
        lastResponse = response;
        if (response.code() == 0) {
            return "";
        }
        disconnect();
        return response.code() + " " + response.header().remark();
    }

    @Override
    synchronized void disconnect() {
        if (connection != null) {
            connection.close();
            connection = null;
        }
    }
}
