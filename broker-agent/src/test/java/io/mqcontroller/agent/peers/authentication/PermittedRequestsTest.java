package io.mqcontroller.agent.peers.authentication;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.mqcontroller.agent.runtime.ControllerAccess;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.embedded.EmbeddedChannel;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.rocketmq.auth.authentication.enums.UserStatus;
import org.apache.rocketmq.auth.authentication.enums.UserType;
import org.apache.rocketmq.auth.authentication.factory.AuthenticationFactory;
import org.apache.rocketmq.auth.authentication.model.User;
import org.apache.rocketmq.auth.authentication.provider.AuthenticationMetadataProvider;
import org.apache.rocketmq.auth.authentication.provider.LocalAuthenticationMetadataProvider;
import org.apache.rocketmq.auth.authorization.enums.Decision;
import org.apache.rocketmq.auth.authorization.factory.AuthorizationFactory;
import org.apache.rocketmq.auth.authorization.model.Acl;
import org.apache.rocketmq.auth.authorization.model.Environment;
import org.apache.rocketmq.auth.authorization.model.Resource;
import org.apache.rocketmq.auth.authorization.provider.AuthorizationMetadataProvider;
import org.apache.rocketmq.auth.authorization.provider.LocalAuthorizationMetadataProvider;
import org.apache.rocketmq.auth.config.AuthConfig;
import org.apache.rocketmq.broker.auth.pipeline.AuthenticationPipeline;
import org.apache.rocketmq.broker.auth.pipeline.AuthorizationPipeline;
import org.apache.rocketmq.common.AbortProcessException;
import org.apache.rocketmq.common.action.Action;
import org.apache.rocketmq.remoting.pipeline.RequestPipeline;
import org.apache.rocketmq.remoting.protocol.RemotingCommand;
import org.apache.rocketmq.remoting.protocol.RequestCode;
import org.apache.rocketmq.remoting.protocol.ResponseCode;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** Compares {@link PermittedRequests} with the pipeline of the release on the class path. */
@Tag("stores")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Execution(ExecutionMode.SAME_THREAD)
class PermittedRequestsTest {
    private final AuthConfig config = new AuthConfig();
    private final ChannelHandlerContext ctx = new EmbeddedChannel(new ChannelInboundHandlerAdapter()) {
        @Override
        protected SocketAddress remoteAddress0() {
            return new InetSocketAddress(InetAddress.getLoopbackAddress(), 4711);
        }
    }.pipeline().firstContext();
    private AuthenticationMetadataProvider users;
    private AuthorizationMetadataProvider acls;
    private RequestPipeline stock;
    private RequestPipeline pipeline;
    private int stockRuns;

    @BeforeAll
    void open(@TempDir Path directory) {
        config.setConfigName(getClass().getName());
        config.setClusterName("DefaultCluster");
        config.setAuthConfigPath(directory.toString());
        config.setAuthenticationEnabled(true);
        config.setAuthorizationEnabled(true);
        config.setAuthenticationMetadataProvider(LocalAuthenticationMetadataProvider.class.getName());
        config.setAuthorizationMetadataProvider(LocalAuthorizationMetadataProvider.class.getName());
        users = AuthenticationFactory.getMetadataProvider(config);
        acls = AuthorizationFactory.getMetadataProvider(config);
        stock = new AuthorizationPipeline(config)
                .pipe(new AuthenticationPipeline(config))
                .pipe((_, _) -> stockRuns++);
        pipeline = PermittedRequests.before(stock, config);
    }

    @AfterAll
    void close() {
        users.shutdown();
        acls.shutdown();
    }

    @BeforeEach
    void permitOrders() {
        setUser("secret", UserStatus.ENABLE);
        setAcl(Decision.ALLOW, "127.0.0.1");
    }

    @Test
    void aPermittedRequestSkipsThePipeline() throws Exception {
        assertPermitted(send("shop", "secret", "orders"));
        users.createUser(User.of("root", "other", UserType.SUPER)).join();
        assertPermitted(send("root", "other", "payments"));
    }

    @Test
    void aWrongSignatureUserOrTopicIsRejected() {
        assertRejected(send("shop", "guess", "orders"));
        assertRejected(send("nobody", "secret", "orders"));
        assertRejected(send("shop", "secret", "payments"));
        RemotingCommand changed = send("shop", "secret", "orders");
        changed.getBody()[0]++;
        assertRejected(changed);
        RemotingCommand extended = send("shop", "secret", "orders");
        extended.getExtFields().put("n", null);
        assertRejected(extended);
        for (String field : List.of("Signature", "AccessKey")) {
            RemotingCommand incomplete = send("shop", "secret", "orders");
            incomplete.getExtFields().remove(field);
            assertRejected(incomplete);
        }
    }

    @Test
    void aChangeOfAUserOrAnAclAppliesToTheNextRequest() throws Exception {
        for (Runnable revocation : List.<Runnable>of(
                () -> setUser("rotated", UserStatus.ENABLE),
                () -> setUser("secret", UserStatus.DISABLE),
                () -> users.deleteUser("shop").join(),
                () -> setAcl(Decision.DENY, "127.0.0.1"),
                () -> setAcl(Decision.ALLOW, "192.0.2.1"),
                () -> acls.deleteAcl(User.of("shop")).join())) {
            permitOrders();
            assertPermitted(send("shop", "secret", "orders"));
            revocation.run();
            assertRejected(send("shop", "secret", "orders"));
        }
    }

    @Test
    void aPlugInDecidesEveryRequest() {
        config.setAuthorizationProvider("com.example.DefaultAuthorizationProvider");
        RequestPipeline withPlugIn = PermittedRequests.before(stock, config);
        config.setAuthorizationProvider(null);
        assertSame(stock, withPlugIn);
    }

    private void assertPermitted(RemotingCommand request) throws Exception {
        stock.execute(ctx, request);
        stockRuns = 0;
        pipeline.execute(ctx, request);
        assertEquals(0, stockRuns);
    }

    private void assertRejected(RemotingCommand request) {
        AbortProcessException rejection =
                assertThrows(AbortProcessException.class, () -> pipeline.execute(ctx, request));
        assertEquals(ResponseCode.NO_PERMISSION, rejection.getResponseCode());
    }

    private void setUser(String secret, UserStatus status) {
        User user = User.of("shop", secret, UserType.NORMAL);
        user.setUserStatus(status);
        users.updateUser(user).join();
    }

    private void setAcl(Decision decision, String source) {
        acls.updateAcl(Acl.of(
                        User.of("shop"),
                        List.of(Resource.ofTopic("orders")),
                        List.of(Action.PUB),
                        Environment.of(source),
                        decision))
                .join();
    }

    private static RemotingCommand send(String user, String secret, String topic) {
        RemotingCommand send = RemotingCommand.createRequestCommand(RequestCode.SEND_MESSAGE_V2, null);
        send.setExtFields(new HashMap<>(Map.of("a", "shop", "b", topic, "i", "colour\1红\2")));
        send.setBody(new byte[] {1, 2, 3});
        send.addExtField("AccessKey", user);
        byte[] signature = BrokerCredentials.signature(new ControllerAccess.User(user, secret), send);
        send.addExtField("Signature", new String(signature, StandardCharsets.UTF_8));
        return send;
    }
}
