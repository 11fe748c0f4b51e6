package io.mqcontroller.agent.peers.authentication;

import io.mqcontroller.agent.runtime.ControllerAccess;
import io.netty.channel.ChannelHandlerContext;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.apache.rocketmq.auth.authentication.enums.UserStatus;
import org.apache.rocketmq.auth.authentication.factory.AuthenticationFactory;
import org.apache.rocketmq.auth.authentication.model.User;
import org.apache.rocketmq.auth.authentication.provider.AuthenticationMetadataProvider;
import org.apache.rocketmq.auth.authorization.chain.AclAuthorizationHandler;
import org.apache.rocketmq.auth.authorization.chain.UserAuthorizationHandler;
import org.apache.rocketmq.auth.authorization.context.AuthorizationContext;
import org.apache.rocketmq.auth.authorization.context.DefaultAuthorizationContext;
import org.apache.rocketmq.auth.config.AuthConfig;
import org.apache.rocketmq.broker.auth.pipeline.AuthorizationPipeline;
import org.apache.rocketmq.common.chain.HandlerChain;
import org.apache.rocketmq.logging.org.slf4j.Logger;
import org.apache.rocketmq.logging.org.slf4j.LoggerFactory;
import org.apache.rocketmq.remoting.pipeline.RequestPipeline;
import org.apache.rocketmq.remoting.protocol.RemotingCommand;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Lets a request skip RocketMQ's pipeline of ACL 2.0 if its signature is valid and RocketMQ's rules permit it. For each request, that
 * pipeline copies the body, looks up its algorithm and its handlers, and formats an audit line that it then discards.
 *
 * <p>It remembers no decision, and reads users and ACLs where RocketMQ does, so a change takes effect just as soon. It rejects nothing: the
 * pipeline decides, words and logs all other requests. For any thread that may wait for the users' database.
 */
@NullMarked
public final class PermittedRequests implements RequestPipeline {
    private static final Logger AUDIT = LoggerFactory.getLogger("RocketmqAuthAudit");

    private final RequestPipeline stock;
    private final AuthenticationMetadataProvider users;
    private final Resources resources;
    private final UserAuthorizationHandler byUser;
    private final AclAuthorizationHandler byAcl;

    private PermittedRequests(AuthConfig config, RequestPipeline stock) {
        this.stock = stock;
        users = AuthenticationFactory.getMetadataProvider(config);
        resources = new Resources(config);
        byUser = new UserAuthorizationHandler(config, null);
        byAcl = new AclAuthorizationHandler(config);
    }

    /** Returns the stock pipeline itself if it checks nothing, or has a plug-in that could decide differently. */
    public static RequestPipeline before(RequestPipeline stock, AuthConfig config) {
        boolean hasDefaultRules = isDefault(config.getAuthenticationProvider(), "DefaultAuthenticationProvider")
                && isDefault(config.getAuthenticationStrategy(), "StatelessAuthenticationStrategy")
                && isDefault(config.getAuthorizationProvider(), "DefaultAuthorizationProvider")
                && isDefault(config.getAuthorizationStrategy(), "StatelessAuthorizationStrategy");
        return hasDefaultRules
                        && config.isAuthenticationEnabled()
                        && config.isAuthorizationEnabled()
                        && AuthenticationFactory.getMetadataProvider(config) != null
                ? new PermittedRequests(config, stock)
                : stock;
    }

    private static boolean isDefault(@Nullable String configured, String className) {
        return configured == null
                || configured.isBlank()
                || (configured.startsWith("org.apache.rocketmq.auth.") && configured.endsWith("." + className));
    }

    @Override
    public void execute(ChannelHandlerContext ctx, RemotingCommand request) throws Exception {
        // At that level, the pipeline logs the permitted requests too.
        if (AUDIT.isDebugEnabled() || !isPermitted(ctx, request)) {
            stock.execute(ctx, request);
        }
    }

    private boolean isPermitted(ChannelHandlerContext ctx, RemotingCommand request) {
        try {
            return isAuthentic(request) && isAuthorized(resources.of(ctx, request));
        } catch (RuntimeException denied) {
            return false;
        }
    }

    private boolean isAuthentic(RemotingCommand request) {
        // RocketMQ signs a field without a value as the word "null".
        if (!BrokerCredentials.namesUser(request) || request.getExtFields().containsValue(null)) {
            return false;
        }
        String name = request.getExtFields().getOrDefault(BrokerCredentials.ACCESS_KEY, "");
        User user = name.isEmpty() ? null : users.getUser(name).join();
        return user != null
                && user.getUserStatus() != UserStatus.DISABLE
                && BrokerCredentials.hasSigned(new ControllerAccess.User(name, user.getPassword()), request);
    }

    /** Throws if a rule denies it. The releases differ on requests that name no resource. */
    private boolean isAuthorized(List<AuthorizationContext> accesses) {
        for (AuthorizationContext access : accesses) {
            HandlerChain.<DefaultAuthorizationContext, CompletableFuture<Void>>create()
                    .addNext(byUser)
                    .addNext(byAcl)
                    .handle((DefaultAuthorizationContext) access)
                    .join();
        }
        return !accesses.isEmpty();
    }

    /** Asks RocketMQ which resources a request accesses. */
    private static final class Resources extends AuthorizationPipeline {
        Resources(AuthConfig config) {
            super(config);
        }

        List<AuthorizationContext> of(ChannelHandlerContext ctx, RemotingCommand request) {
            return newContexts(ctx, request);
        }
    }
}
