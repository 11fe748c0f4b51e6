package io.mqcontroller.server.daemon;

import io.mqcontroller.controller.config.ControllerConfig;
import io.mqcontroller.controller.config.Credentials;
import io.mqcontroller.raft.core.NodeId;
import io.mqcontroller.raft.transport.PeerSecurity;
import io.mqcontroller.server.access.AccessControl;
import io.mqcontroller.server.access.Caller;
import io.mqcontroller.server.access.CertificateRoles;
import io.mqcontroller.server.access.MemberHosts;
import io.mqcontroller.server.tls.ControllerTls;
import io.netty.channel.Channel;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Protects the connections between the controllers: TLS where it is switched on, and authentication by a controller's
 * certificate or by {@code innerClientAuthenticationCredentials}. In protected mode, a trusted host needs neither.
 */
final class MemberSecurity implements PeerSecurity {
    private final ControllerConfig config;
    private final ControllerTls tls;
    private final AccessControl access;
    private final CertificateRoles roles;
    private final MemberHosts members;

    MemberSecurity(ControllerConfig config, ControllerTls tls, AccessControl access, MemberHosts members) {
        this.members = members;
        this.config = config;
        this.tls = tls;
        this.access = access;
        roles = new CertificateRoles(config.cluster(), config.access().certificates());
    }

    @Override
    public void onDialled(Channel channel, NodeId peer, InetSocketAddress address) {
        tls.toController(channel, address.getHostString(), address.getPort())
                .ifPresent(handler -> channel.pipeline().addLast(handler));
    }

    @Override
    public boolean isCertified(Channel channel, NodeId peer) {
        return isOf(tls.namesOfClient(channel), peer) || isOf(tls.namesOfController(channel), peer);
    }

    private boolean isOf(List<String> names, NodeId peer) {
        return roles.isOfMember(names, peer.value(), members.hostOf(peer));
    }

    @Override
    public Optional<String> secret() {
        return config.access().brokers().map(Credentials::secret);
    }

    @Override
    public boolean demandsProof() {
        return access.enforcement().isEnabled();
    }

    @Override
    public Optional<String> distrustOf(Channel channel) {
        return access.distrustOfMember(channel);
    }

    @Override
    public Optional<InetAddress> sourceFor(InetAddress peer) {
        return access.trusted().sourceFor(peer);
    }

    @Override
    public void onMembersOfPeer(Map<NodeId, String> addresses) {
        members.onReported(addresses);
    }

    @Override
    public long throttleMs(Channel channel) {
        return access.throttleMsOfMember(channel);
    }

    @Override
    public boolean hasGraceEnded() {
        return access.enforcement().isInForce();
    }

    @Override
    public void onGraceEndedByPeer() {
        access.enforcement().endGrace();
    }

    @Override
    public void onAccepted(Channel channel, NodeId peer, boolean proved) {
        Caller caller = access.callerAt(channel);
        if (proved || (!demandsProof() && distrustOf(channel).isEmpty())) {
            access.plain().came(caller, "controller " + peer);
            channel.closeFuture().addListener(closed -> access.plain().gone(caller));
        }
        if (!proved) {
            access.memberWithoutProof(peer.value(), channel);
        }
    }
}
