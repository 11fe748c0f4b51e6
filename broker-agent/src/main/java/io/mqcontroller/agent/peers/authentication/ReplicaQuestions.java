package io.mqcontroller.agent.peers.authentication;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.mqcontroller.agent.peers.GroupIdentity;
import io.mqcontroller.agent.peers.Peers;
import io.mqcontroller.agent.peers.authentication.CredentialsQuestion.Answer;
import java.io.IOException;
import java.io.StringReader;
import java.net.InetAddress;
import java.util.List;
import java.util.Optional;
import java.util.Properties;
import org.apache.rocketmq.remoting.protocol.RemotingCommand;
import org.apache.rocketmq.remoting.protocol.RequestCode;
import org.apache.rocketmq.remoting.protocol.ResponseCode;
import org.jspecify.annotations.NullMarked;

/** Asks a replica at its registered address, because a connection's own claims prove nothing. Each call waits for the response. */
@NullMarked
public interface ReplicaQuestions {
    /** The field of {@code EXCHANGE_BROKER_HA_INFO}. A request without it only asks. */
    String MASTER_HA_ADDRESS = "masterHaAddress";

    /** Puts the {@link CredentialsQuestion}. */
    Answer authenticates(String address);

    /** The addresses of an unmodified broker's {@code brokerIP2}, which it does not tell the controllers; empty without a response. */
    default List<InetAddress> replicationHosts(String address) throws InterruptedException {
        return List.of();
    }

    /**
     * The replication address that a master names itself, or "" if it does not lead yet. Empty if it does not respond, or its ACL
     * rejects the question.
     */
    default Optional<String> replicationAddress(String address) throws InterruptedException {
        return Optional.empty();
    }

    static ReplicaQuestions through(Peers peers, GroupIdentity group) {
        return new ReplicaQuestions() {
            @Override
            public Answer authenticates(String address) {
                return CredentialsQuestion.ask(peers, group, address);
            }

            @Override
            public Optional<String> replicationAddress(String address) throws InterruptedException {
                RemotingCommand request =
                        RemotingCommand.createRequestCommand(RequestCode.EXCHANGE_BROKER_HA_INFO, null);
                try {
                    RemotingCommand response =
                            Peers.await(peers.call(address, request, CredentialsQuestion.TIMEOUT_MS));
                    return response.getCode() == ResponseCode.SUCCESS
                            ? Optional.of(Optional.ofNullable(response.getExtFields())
                                    .map(fields -> fields.get(MASTER_HA_ADDRESS))
                                    .orElse(""))
                            : Optional.empty();
                } catch (IOException noResponse) {
                    return Optional.empty();
                }
            }

            @Override
            public List<InetAddress> replicationHosts(String address) throws InterruptedException {
                RemotingCommand request = RemotingCommand.createRequestCommand(RequestCode.GET_BROKER_CONFIG, null);
                try {
                    RemotingCommand response =
                            Peers.await(peers.call(address, request, CredentialsQuestion.TIMEOUT_MS));
                    String text = new String(Peers.bodyOf(address, response), UTF_8);
                    Properties keys = new Properties();
                    // RocketMQ escapes nothing, so a backslash in any value could make the text malformed.
                    keys.load(new StringReader(text.replace("\\", "")));
                    GroupIdentity theirs = new GroupIdentity(
                            keys.getProperty("brokerClusterName", ""), keys.getProperty("brokerName", ""));
                    String host = keys.getProperty("brokerIP2", "").strip();
                    return theirs.equals(group) && !host.isEmpty()
                            ? List.of(InetAddress.getAllByName(host))
                            : List.of();
                } catch (IOException noResponse) {
                    return List.of();
                }
            }
        };
    }
}
