package io.mqcontroller.agent.peers.authentication;

import io.mqcontroller.agent.runtime.ControllerAccess.User;
import io.mqcontroller.shared.config.Secrets;
import java.util.Objects;
import java.util.Optional;
import org.apache.rocketmq.auth.authentication.enums.UserStatus;
import org.apache.rocketmq.auth.authentication.enums.UserType;
import org.apache.rocketmq.auth.authentication.factory.AuthenticationFactory;
import org.apache.rocketmq.auth.config.AuthConfig;
import org.jspecify.annotations.NullMarked;

/** Finds the super users of ACL 2.0, which a broker keeps even while it authenticates no client. */
@NullMarked
public record SuperUsers(AuthConfig config) {
    /** Empty also for a disabled user, and for one with the sample secret. May wait for the users' database. */
    public Optional<User> find(String name) {
        if (name.isBlank()
                || Objects.toString(config.getAuthenticationMetadataProvider(), "")
                        .isBlank()) {
            return Optional.empty();
        }
        return Optional.ofNullable(AuthenticationFactory.getMetadataProvider(config)
                        .getUser(name)
                        .join())
                .filter(user -> user.getUserType() == UserType.SUPER && user.getUserStatus() != UserStatus.DISABLE)
                .map(user -> new User(name, Objects.toString(user.getPassword(), "")))
                .filter(user -> !user.secret().isEmpty() && !Secrets.isSample(user.secret()));
    }
}
