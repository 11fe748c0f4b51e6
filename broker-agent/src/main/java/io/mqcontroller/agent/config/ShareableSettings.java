package io.mqcontroller.agent.config;

import io.mqcontroller.agent.runtime.ControllerAccess.User;
import io.mqcontroller.shared.broker.KeyClass;
import io.mqcontroller.shared.config.Secrets;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Properties;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.rocketmq.common.MixAll;
import org.apache.rocketmq.remoting.netty.TlsSystemConfig;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Decides which of a running broker's settings may leave the process, and which values must be masked in any other text. */
@NullMarked
public final class ShareableSettings {
    /** These values cannot hold a secret, whatever their key controls. */
    private static final Pattern PLAIN = Pattern.compile("|true|false|off|permissive|enforcing|\\d{1,7}");

    private final BrokerSettings settings;

    public ShareableSettings(BrokerSettings settings) {
        this.settings = settings;
    }

    /** The effective values, as the lines of a file. */
    public String text() {
        return String.join("\n", settings.lines(BrokerArguments.Print.ALL, ShareableSettings::isHidden)) + "\n";
    }

    /** Stricter than {@code mqbroker -p}, whose user can read the file anyway. A key of an unknown release may be anything. */
    private static boolean isHidden(String key, String value) {
        boolean harmless = KeyClass.of(key).filter(KeyClass::isHarmlessToShow).isPresent();
        return Secrets.isSecret(key, value)
                || !(harmless || PLAIN.matcher(value).matches());
    }

    /** The secret values in the broker's file, its effective settings, its JVM options and its TLS settings. */
    public Collection<String> secrets() {
        List<String> secrets = new ArrayList<>();
        Stream.concat(
                        Stream.of(settings.properties(), System.getProperties()),
                        settings.parts().stream().map(MixAll::object2Properties))
                .forEach(values -> addSecrets(values, secrets));
        Stream.of(
                        secretIn(settings.auth().getInnerClientAuthenticationCredentials(), "accessKey", "secretKey"),
                        secretIn(settings.properties().getProperty("initAuthenticationUser"), "username", "password"))
                .flatMap(Optional::stream)
                .forEach(secrets::add);
        Stream.of(TlsSystemConfig.tlsServerKeyPassword, TlsSystemConfig.tlsClientKeyPassword)
                .filter(Objects::nonNull)
                .forEach(secrets::add);
        return secrets;
    }

    private static void addSecrets(Properties values, List<String> secrets) {
        for (String key : values.stringPropertyNames()) {
            String value = values.getProperty(key, "");
            if (Secrets.isSecret(key, value) && !value.matches("true|false")) {
                secrets.add(value);
            }
        }
    }

    private static Optional<String> secretIn(@Nullable String json, String nameMember, String secretMember) {
        return CredentialsJson.tryParse(json)
                .flatMap(credentials -> credentials.user(nameMember, secretMember))
                .map(User::secret);
    }
}
