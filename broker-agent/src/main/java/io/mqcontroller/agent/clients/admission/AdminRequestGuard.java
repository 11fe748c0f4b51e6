package io.mqcontroller.agent.clients.admission;

import io.mqcontroller.agent.compat.ClientInternals;
import io.mqcontroller.agent.metadata.tables.EntryProtocol;
import io.mqcontroller.agent.peers.ForwardedConnection;
import io.mqcontroller.agent.peers.PeerToken;
import io.mqcontroller.agent.peers.authentication.BrokerCredentials;
import io.mqcontroller.agent.peers.authentication.KnownReplicas;
import io.mqcontroller.agent.peers.authentication.RejectionLog;
import io.mqcontroller.agent.peers.authentication.ReplicaQuestions;
import io.mqcontroller.agent.runtime.AgentRequest;
import io.mqcontroller.agent.runtime.ControllerAccess.User;
import io.mqcontroller.agent.runtime.HostTrust;
import io.mqcontroller.shared.net.AddressRanges;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import org.apache.rocketmq.common.AbortProcessException;
import org.apache.rocketmq.remoting.pipeline.RequestPipeline;
import org.apache.rocketmq.remoting.protocol.RemotingCommand;
import org.apache.rocketmq.remoting.protocol.ResponseCode;
import org.jspecify.annotations.NullMarked;

/**
 * Guards the requests that can weaken a broker or reveal its users' passwords, where no broker ACL does. They need a trusted host, or the
 * signature of a super user. Every key counts as weakening, because hundreds of them can lose messages.
 *
 * <p>The brokers' own signature counts only from a trusted host or a replica's. It omits the request code, and a broker signs its calls to
 * any address that a client has registered at a name server.
 */
@NullMarked
public final class AdminRequestGuard implements RequestPipeline {
    private static final String SIGN =
            "sign it as a super user, or with the broker's innerClientAuthenticationCredentials (conf/tools.yml)";

    /** The access control of the broker. */
    public enum Acl {
        /** Also authentication without authorization, which lets every user do everything, and the reverse. */
        NONE,
        /** It does not know the requests about the users of ACL 2.0. */
        VERSION_1,
        VERSION_2
    }

    private enum Kind {
        CHANGE("UPDATE_BROKER_CONFIG SWITCH_TIMER_ENGINE RESET_MASTER_FLUSH_OFFSET"
                + " DELETE_EXPIRED_COMMITLOG CLEAN_EXPIRED_CONSUMEQUEUE CLEAN_UNUSED_TOPIC"),
        /** With {@code enableSlaveActingMaster}, a returning master tells its slaves where to replicate from. */
        MASTER_ADDRESS("EXCHANGE_BROKER_HA_INFO"),
        /** These would take effect when the ACL is enabled, and a new super user could sign. */
        USER_CHANGE(
                "AUTH_CREATE_USER AUTH_UPDATE_USER AUTH_DELETE_USER AUTH_CREATE_ACL AUTH_UPDATE_ACL AUTH_DELETE_ACL"),
        /** The responses cannot be masked: a slave or a proxy would take the mask for the password. */
        PASSWORDS("AUTH_GET_USER AUTH_LIST_USER");

        private final String requests;

        Kind(String requests) {
            this.requests = requests;
        }

        boolean isCheckedBy(Acl acl) {
            return acl == Acl.VERSION_2 || (acl == Acl.VERSION_1 && this != USER_CHANGE && this != PASSWORDS);
        }
    }

    private record Guarded(String name, Kind kind) {}

    private final Map<Integer, Guarded> guarded = new HashMap<>();
    private final BrokerCredentials credentials;
    private final Function<String, Optional<User>> superUsers;
    private final KnownReplicas replicas;
    private final HostTrust trust;
    private final RejectionLog log = new RejectionLog();

    public AdminRequestGuard(
            Acl acl,
            BrokerCredentials credentials,
            Function<String, Optional<User>> superUsers,
            KnownReplicas replicas,
            HostTrust trust) {
        this.credentials = credentials;
        this.superUsers = superUsers;
        this.replicas = replicas;
        this.trust = trust;
        for (Kind kind : Kind.values()) {
            for (String name : kind.isCheckedBy(acl) ? List.<String>of() : List.of(kind.requests.split(" "))) {
                ClientInternals.requestCode(name).ifPresent(code -> guarded.put(code, new Guarded(name, kind)));
            }
        }
    }

    @Override
    public void execute(ChannelHandlerContext ctx, RemotingCommand request) {
        if (request.getCode() == AgentRequest.TABLE_ENTRIES.code() && mayRevealUsers(request)) {
            // With NO_PERMISSION, a slave would take this broker for an unmodified one.
            throw new AbortProcessException(
                    ResponseCode.SYSTEM_ERROR,
                    "only a replica's process gets the users; give it this broker's innerClientAuthenticationCredentials");
        }
        Guarded row = guarded.get(request.getCode());
        if (row == null || onlyAsks(row, request)) {
            return;
        }
        // The brokers' user is a super user too.
        boolean ofBrokers = credentials.haveSigned(request);
        if (!ofBrokers && isSignedBySuperUser(request)) {
            return;
        }
        Channel channel = ctx.channel();
        InetAddress socket = AddressRanges.addressOf(channel.remoteAddress())
                .orElseThrow(() -> new AbortProcessException(ResponseCode.NO_PERMISSION, "the connection has closed"));
        if (row.kind() == Kind.PASSWORDS && credentials.areConfigured() && !ofBrokers) {
            // The other users of a trusted host must not learn the brokers' secret either.
            throw rejection(row, socket, "its response has passwords", SIGN);
        }
        boolean forwarded = ForwardedConnection.isForwarded(channel);
        boolean openToReplicas =
                ofBrokers || forwarded || row.kind() == Kind.PASSWORDS || row.kind() == Kind.MASTER_ADDRESS;
        if (!openToReplicas || !replicas.isFromAny(channel)) {
            requireTrust(row, socket);
        }
        if (forwarded) {
            // The forwarder has passed by its own socket, and reports the socket of its client.
            InetAddress client = ForwardedConnection.clientOf(channel)
                    .map(InetSocketAddress::getAddress)
                    .orElseThrow(() -> rejection(row, socket, "its forwarder names no client", "connect directly"));
            if (!client.equals(socket) && !(ofBrokers && replicas.hasHost(client))) {
                requireTrust(row, client);
            }
        }
    }

    /** A slave that has no credentials yet shows its token, which the other users of its machine lack. */
    private boolean mayRevealUsers(RemotingCommand request) {
        if (!credentials.areConfigured()
                || PeerToken.digestIn(request).filter(replicas::hasToken).isPresent()) {
            return false;
        }
        try {
            byte[] body = Objects.requireNonNullElse(request.getBody(), new byte[0]);
            return EntryProtocol.Request.parse(body).table().equals(EntryProtocol.USERS)
                    && !credentials.haveSigned(request);
        } catch (IOException rejectedByItsProcessor) {
            return false;
        }
    }

    private static boolean onlyAsks(Guarded row, RemotingCommand request) {
        return row.kind() == Kind.MASTER_ADDRESS
                && (request.getExtFields() == null
                        || request.getExtFields().get(ReplicaQuestions.MASTER_HA_ADDRESS) == null);
    }

    private boolean isSignedBySuperUser(RemotingCommand request) {
        return BrokerCredentials.namesUser(request)
                && Optional.ofNullable(request.getExtFields().get(BrokerCredentials.ACCESS_KEY))
                        .flatMap(superUsers)
                        .filter(user -> new BrokerCredentials(List.of(user)).haveSigned(request))
                        .isPresent();
    }

    private void requireTrust(Guarded row, InetAddress host) {
        if (!trust.contains(host)) {
            throw rejection(
                    row, host, "a broker without ACLs accepts it only from a trusted host", trust.remedyFor(host));
        }
    }

    private AbortProcessException rejection(Guarded row, InetAddress host, String reason, String remedy) {
        String what = row.name() + " from " + host.getHostAddress();
        log.rejected(what, reason);
        return new AbortProcessException(
                ResponseCode.NO_PERMISSION, what + " is rejected, because " + reason + "; " + remedy);
    }
}
