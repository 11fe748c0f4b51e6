package io.mqcontroller.agent.metadata.tables;

import io.mqcontroller.agent.metadata.MasterRequests;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.apache.rocketmq.auth.authentication.model.Subject;
import org.apache.rocketmq.auth.authorization.factory.AuthorizationFactory;
import org.apache.rocketmq.auth.authorization.provider.AuthorizationMetadataProvider;
import org.apache.rocketmq.auth.config.AuthConfig;
import org.apache.rocketmq.broker.auth.converter.AclConverter;
import org.apache.rocketmq.remoting.protocol.RemotingSerializable;
import org.apache.rocketmq.remoting.protocol.RequestCode;
import org.apache.rocketmq.remoting.protocol.body.AclInfo;
import org.apache.rocketmq.remoting.protocol.header.ListAclsRequestHeader;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Adapts the ACLs for replication. It bypasses RocketMQ's manager, which only adds permissions, and needs the user to arrive first. */
@NullMarked
final class AclTable extends AuthTable<AclInfo> {
    private final AuthorizationMetadataProvider acls;

    AclTable(AuthConfig config) {
        acls = AuthorizationFactory.getMetadataProvider(config);
    }

    @Override
    public String name() {
        return "acls";
    }

    @Override
    String keyOf(AclInfo acl) {
        return acl.getSubject();
    }

    @Override
    public Map<String, AclInfo> entries() {
        return byKey(AclConverter.convertAcls(acls.listAcl(null, null).join()));
    }

    @Override
    public @Nullable AclInfo get(String key) {
        return AclConverter.convertAcl(acls.getAcl(Subject.of(key)).join());
    }

    @Override
    public void put(String key, String encoded) {
        acls.updateAcl(AclConverter.convertAcl(RemotingSerializable.fromJson(encoded, AclInfo.class)))
                .join();
    }

    @Override
    public void remove(String key) {
        acls.deleteAcl(Subject.of(key)).join();
    }

    @Override
    public CompletableFuture<Optional<Map<String, AclInfo>>> fetch(MasterRequests master) {
        return list(master, RequestCode.AUTH_LIST_ACL, new ListAclsRequestHeader(), AclInfo.class);
    }
}
