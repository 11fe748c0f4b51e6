package io.mqcontroller.agent.metadata.tables;

import io.mqcontroller.agent.metadata.MasterRequests;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.apache.rocketmq.auth.authentication.factory.AuthenticationFactory;
import org.apache.rocketmq.auth.authentication.model.User;
import org.apache.rocketmq.auth.authentication.provider.AuthenticationMetadataProvider;
import org.apache.rocketmq.auth.config.AuthConfig;
import org.apache.rocketmq.broker.auth.converter.UserConverter;
import org.apache.rocketmq.remoting.protocol.RemotingSerializable;
import org.apache.rocketmq.remoting.protocol.RequestCode;
import org.apache.rocketmq.remoting.protocol.body.UserInfo;
import org.apache.rocketmq.remoting.protocol.header.ListUsersRequestHeader;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Adapts the users for replication. */
@NullMarked
final class UserTable extends AuthTable<UserInfo> {
    private final AuthConfig config;
    private final AuthenticationMetadataProvider users;

    UserTable(AuthConfig config) {
        this.config = config;
        users = AuthenticationFactory.getMetadataProvider(config);
    }

    @Override
    public String name() {
        return EntryProtocol.USERS;
    }

    @Override
    String keyOf(UserInfo user) {
        return user.getUsername();
    }

    @Override
    public Map<String, UserInfo> entries() {
        return byKey(UserConverter.convertUsers(users.listUser(null).join()));
    }

    @Override
    public @Nullable UserInfo get(String key) {
        User user = users.getUser(key).join();
        return user == null ? null : UserConverter.convertUser(user);
    }

    @Override
    public void put(String key, String encoded) {
        users.updateUser(UserConverter.convertUser(RemotingSerializable.fromJson(encoded, UserInfo.class)))
                .join();
    }

    /** Keeps the users that this broker creates at each start. */
    @Override
    public void remove(String key) {
        String configured = config.getInitAuthenticationUser() + " " + config.getInnerClientAuthenticationCredentials();
        if (!configured.contains('"' + key + '"')) {
            users.deleteUser(key).join();
        }
    }

    /** A master has no users before authentication is enabled. */
    @Override
    public CompletableFuture<Optional<Map<String, UserInfo>>> fetch(MasterRequests master) {
        return list(master, RequestCode.AUTH_LIST_USER, new ListUsersRequestHeader(), UserInfo.class)
                .thenApply(listed -> listed.filter(theirs -> !theirs.isEmpty()));
    }
}
