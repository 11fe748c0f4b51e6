package io.mqcontroller.agent.peers;

import io.mqcontroller.shared.config.Secrets;
import java.util.Optional;
import java.util.UUID;
import org.apache.rocketmq.remoting.protocol.RemotingCommand;
import org.jspecify.annotations.NullMarked;

/**
 * Identifies this process in its requests to other agents, which learn the token's digest from the controllers. NAT between two brokers
 * can give a connection a source address that the controllers have never seen.
 */
@NullMarked
public final class PeerToken {
    private static final String FIELD = "peerToken";
    private static final String OWN = UUID.randomUUID().toString();

    public static final String OWN_DIGEST = Secrets.digest(OWN);

    private PeerToken() {}

    public static void addTo(RemotingCommand request) {
        request.addExtField(FIELD, OWN);
    }

    public static Optional<String> digestIn(RemotingCommand request) {
        return Optional.ofNullable(request.getExtFields())
                .map(fields -> fields.get(FIELD))
                .map(Secrets::digest);
    }

    /** RocketMQ logs the fields of a request whose processor throws. */
    public static void removeFrom(RemotingCommand request) {
        if (request.getExtFields() != null) {
            request.getExtFields().remove(FIELD);
        }
    }
}
