package io.mqcontroller.agent.boot;

import io.mqcontroller.agent.clients.admission.AdminRequestGuard;
import io.mqcontroller.agent.clients.admission.AdminRequestGuard.Acl;
import io.mqcontroller.agent.clients.forwarding.BornHosts;
import io.mqcontroller.agent.compat.Feature;
import io.mqcontroller.agent.config.BrokerSettings;
import io.mqcontroller.agent.core.ReplicaView;
import io.mqcontroller.agent.peers.GroupIdentity;
import io.mqcontroller.agent.peers.Peers;
import io.mqcontroller.agent.peers.authentication.AgentRequestGuard;
import io.mqcontroller.agent.peers.authentication.BrokerCredentials;
import io.mqcontroller.agent.peers.authentication.CredentialsQuestion;
import io.mqcontroller.agent.peers.authentication.KnownReplicas;
import io.mqcontroller.agent.peers.authentication.PermittedRequests;
import io.mqcontroller.agent.peers.authentication.ReplicaAuthenticator;
import io.mqcontroller.agent.peers.authentication.ReplicaQuestions;
import io.mqcontroller.agent.peers.authentication.SuperUsers;
import io.mqcontroller.agent.peers.tls.ReplicationTls;
import io.mqcontroller.agent.runtime.HostTrust;
import java.util.List;
import java.util.function.Supplier;
import org.apache.rocketmq.broker.auth.pipeline.AuthenticationPipeline;
import org.apache.rocketmq.remoting.pipeline.RequestPipeline;

/** Wires what tells the replicas of the group from other callers, on all ports of a broker. */
final class BrokerAuthentication {
    private final BrokerSettings settings;
    private final BrokerCredentials credentials;
    private final ReplicationTls tls;
    private final HostTrust hostTrust;
    private final KnownReplicas replicas;
    private final BornHosts bornHosts;
    private volatile Supplier<List<ReplicaView>> agent = List::of;

    /** @throws IllegalArgumentException if the credentials are incomplete */
    static void check(BrokerSettings settings) {
        var _ = BrokerCredentials.parse(settings.auth().getInnerClientAuthenticationCredentials());
    }

    /** @param settings those of the running broker */
    BrokerAuthentication(BrokerSettings settings, ReplicationTls tls) {
        this.settings = settings;
        credentials = BrokerCredentials.parse(settings.auth().getInnerClientAuthenticationCredentials());
        this.tls = tls;
        hostTrust = new HostTrust(settings.broker()::getControllerAddr);
        replicas = new KnownReplicas(this::knownReplicas, hostTrust::contains);
        bornHosts = new BornHosts(replicas::isFromAny);
    }

    HostTrust hostTrust() {
        return hostTrust;
    }

    void learnReplicasFrom(Supplier<List<ReplicaView>> source) {
        agent = source;
    }

    private List<ReplicaView> knownReplicas() {
        return agent.get();
    }

    /** @param stock RocketMQ's authentication and authorization */
    RequestPipeline pipeline(RequestPipeline stock) {
        RequestPipeline ofClients =
                Feature.SHORTCUTS.isProven() ? PermittedRequests.before(stock, settings.auth()) : stock;
        RequestPipeline guard = new AgentRequestGuard(
                credentials, replicas, settings::checksClients, ofClients, new AuthenticationPipeline(settings.auth()));
        // Runs before the other guard, which removes a field that the signature covers.
        RequestPipeline admin =
                new AdminRequestGuard(acl(), credentials, new SuperUsers(settings.auth())::find, replicas, hostTrust);
        return guard.pipe(admin).pipe((ctx, request) -> bornHosts.onRequest(ctx.channel()));
    }

    private Acl acl() {
        if (settings.auth().isAuthenticationEnabled() && settings.auth().isAuthorizationEnabled()) {
            return Acl.VERSION_2;
        }
        return settings.hasAcl1() ? Acl.VERSION_1 : Acl.NONE;
    }

    BornHosts bornHosts() {
        return bornHosts;
    }

    CredentialsQuestion credentialsQuestion() {
        return new CredentialsQuestion(credentials, tls.mode());
    }

    ReplicaAuthenticator replicationPort(Peers peers) {
        GroupIdentity group = GroupIdentity.of(settings.broker());
        return new ReplicaAuthenticator(credentials, group, tls, replicas, ReplicaQuestions.through(peers, group));
    }
}
