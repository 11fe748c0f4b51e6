package io.mqcontroller.server.operators;

import io.mqcontroller.controller.status.StateMessages;
import io.mqcontroller.proto.controller.AgentVersion;
import io.mqcontroller.proto.controller.FailedCheck;
import io.mqcontroller.proto.controller.FeatureUse;
import io.mqcontroller.proto.controller.FeaturesReply;
import io.mqcontroller.proto.controller.LackingRight;
import io.mqcontroller.proto.controller.NodeRole;
import io.mqcontroller.proto.controller.NodeStatusReply;
import io.mqcontroller.proto.controller.SecurityReply;
import io.mqcontroller.raft.core.NodeId;
import io.mqcontroller.raft.core.RaftStatus;
import io.mqcontroller.raft.core.RoleName;
import io.mqcontroller.server.access.AccessControl;
import io.mqcontroller.server.members.ControllerMembership;
import io.mqcontroller.server.members.MembershipRequests;
import io.mqcontroller.server.members.NodeInspector;
import io.mqcontroller.server.members.NodeInspector.Inspection;
import io.mqcontroller.server.port.ControllerMembers;
import io.mqcontroller.server.port.PortTls;
import io.mqcontroller.shared.net.Addresses;
import java.time.Instant;
import java.util.Locale;
import java.util.SortedMap;

/** Describes the answering controller itself to operators: its status, who lacks which right, and what waits for an upgrade. */
final class OwnReports {
    private static final long LACKING_WITHIN_MS = 600_000;
    private static final int NAMED_AGENTS = 100;

    private final ControllerMembers members;
    private final ControllerMembership membership;
    private final NodeInspector inspector;
    private final AccessControl access;
    private final PortTls tls;
    private final String version;

    OwnReports(
            ControllerMembers members,
            ControllerMembership membership,
            NodeInspector inspector,
            AccessControl access,
            PortTls tls,
            String version) {
        this.members = members;
        this.membership = membership;
        this.inspector = inspector;
        this.access = access;
        this.tls = tls;
        this.version = version;
    }

    SecurityReply security() {
        SecurityReply.Builder reply = SecurityReply.newBuilder()
                .setDemand(access.enforcement().demand().name().toLowerCase(Locale.ROOT))
                .setInForce(access.enforcement().isInForce())
                .setUnchecked(access.ignoresCredentials())
                .setTlsOffered(tls.isOffered())
                .setTlsDemanded(tls.isDemanded())
                .setCertificateExpiryMs(
                        tls.validUntil().map(Instant::toEpochMilli).orElse(0L))
                .addAllWithoutTls(access.plain().who());
        access.lacking(LACKING_WITHIN_MS)
                .forEach(lacking -> reply.addLacking(LackingRight.newBuilder()
                        .setWho(lacking.who())
                        .setRequest(lacking.request())
                        .setWhy(lacking.why())
                        .setAgoMs(lacking.agoMs())));
        return reply.build();
    }

    FeaturesReply features() {
        FeaturesReply.Builder reply = FeaturesReply.newBuilder();
        SortedMap<NodeId, Integer> formats = membership.formats();
        for (FormatUse listed : FormatUse.values()) {
            FeatureUse.Builder use =
                    reply.addFeaturesBuilder().setCode(listed.name()).setMeaning(listed.meaning);
            formats.forEach((id, format) -> {
                if (format < listed.format) {
                    use.addWaitsFor(id.value());
                }
            });
        }
        inspector
                .agentVersions()
                .forEach((agents, where) -> reply.addAgents(AgentVersion.newBuilder()
                        .setVersion(agents)
                        .setAgents(where.size())
                        .addAllWhere(where.stream().limit(NAMED_AGENTS).toList())));
        return reply.build();
    }

    NodeStatusReply status(Inspection inspection) {
        RaftStatus status = membership.status();
        NodeStatusReply.Builder reply = NodeStatusReply.newBuilder()
                .setNodeId(status.self().value())
                .setControllerCluster(members.group())
                .setSoftwareVersion(version)
                .setOwnPart(MembershipRequests.partOf(membership.state()))
                .setRole(roleOf(status.role()))
                .setReady(status.ready())
                .setTerm(status.term())
                .setLeader(status.leader().map(NodeId::value).orElse(""))
                .setCommitIndex(status.commitIndex())
                .setAppliedIndex(status.appliedIndex())
                .setLastIndex(status.last().index())
                .setDurableIndex(status.durableIndex())
                .setSnapshotIndex(status.snapshot().index())
                .setStoreBytes(inspection.storeBytes())
                .setDiskFreeBytes(inspection.diskFreeBytes())
                .setUptimeMs(inspection.uptimeMs());
        inspection.fsyncP99Ms().ifPresent(reply::setFsyncP99Ms);
        inspection.maxOpenFiles().ifPresent(reply::setMaxOpenFiles);
        inspector.view().metadata().pause().map(StateMessages::of).ifPresent(reply::setPause);
        inspector.view().waiting().stream().map(StateMessages::of).forEach(reply::addWaiting);
        reply.setWallMs(System.currentTimeMillis()).setProblems(inspector.view().summary());
        String site = httpSite();
        reply.getProblemsBuilder()
                .getWorstBuilderList()
                .forEach(problem -> problem.setRunbook(site + problem.getRunbook()));
        inspection
                .failed()
                .forEach(check -> reply.addFailedChecks(
                        FailedCheck.newBuilder().setName(check.name()).setMessage(check.message())));
        return reply.build();
    }

    /** Where the runbooks are. */
    String httpSite() {
        String address = members.addresses().getOrDefault(members.self(), "");
        return HttpSiteAddress.of(Addresses.host(address), inspector.configuration());
    }

    private static NodeRole roleOf(RoleName role) {
        return switch (role) {
            case FOLLOWER -> NodeRole.FOLLOWER;
            case PRE_CANDIDATE -> NodeRole.PRE_CANDIDATE;
            case CANDIDATE -> NodeRole.CANDIDATE;
            case LEADER -> NodeRole.LEADER;
        };
    }
}
