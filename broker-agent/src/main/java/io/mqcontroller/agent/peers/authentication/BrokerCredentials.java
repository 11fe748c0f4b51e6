package io.mqcontroller.agent.peers.authentication;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.mqcontroller.agent.config.CredentialsJson;
import io.mqcontroller.agent.runtime.ControllerAccess.User;
import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import org.apache.rocketmq.remoting.protocol.RemotingCommand;

/**
 * Holds the credentials by which the brokers of a group recognise each other, and makes and checks proofs of them.
 *
 * @param users none, this broker's own, or its own and the alternate ones that bridge a rotation
 */
public record BrokerCredentials(List<User> users) {
    private static final int MAC_BYTES = 32;
    /** One MAC for the broker's own credentials and one for the alternate ones. */
    static final int PROOF_BYTES = 2 * MAC_BYTES;

    public static final String ACCESS_KEY = "AccessKey";
    private static final String SIGNATURE = "Signature";

    /** Finding the algorithm costs as much as signing a small message. */
    private static final ThreadLocal<Mac> SIGNERS = ThreadLocal.withInitial(() -> newMac("HmacSHA1"));

    public BrokerCredentials {
        users = List.copyOf(users);
    }

    /** @param json the value of {@code innerClientAuthenticationCredentials}, in which RocketMQ ignores the alternate keys */
    public static BrokerCredentials parse(String json) {
        CredentialsJson keys = CredentialsJson.parse(json);
        Optional<User> own = keys.user("accessKey", "secretKey");
        Optional<User> alternate = keys.user("alternateAccessKey", "alternateSecretKey");
        if (alternate.isEmpty() ? keys.has("alternateAccessKey") || keys.has("alternateSecretKey") : own.isEmpty()) {
            throw new IllegalArgumentException(
                    "innerClientAuthenticationCredentials is incomplete: alternate credentials need"
                            + " accessKey, secretKey, alternateAccessKey and alternateSecretKey");
        }
        return new BrokerCredentials(
                Stream.concat(own.stream(), alternate.stream()).toList());
    }

    public boolean areConfigured() {
        return !users.isEmpty();
    }

    public static boolean namesUser(RemotingCommand request) {
        return request.getExtFields() != null && request.getExtFields().containsKey(ACCESS_KEY);
    }

    /**
     * Whether a request carries RocketMQ's signature by these credentials. RocketMQ's own check is not enough: it accepts the name alone
     * from an allow-listed address, and for an allow-listed request code.
     */
    public boolean haveSigned(RemotingCommand request) {
        if (!namesUser(request)) {
            return false;
        }
        String name = request.getExtFields().get(ACCESS_KEY);
        return users.stream().anyMatch(user -> user.name().equals(name) && hasSigned(user, request));
    }

    static boolean hasSigned(User user, RemotingCommand request) {
        String claimed = Objects.toString(request.getExtFields().get(SIGNATURE), "");
        return MessageDigest.isEqual(signature(user, request), claimed.getBytes(UTF_8));
    }

    static byte[] signature(User user, RemotingCommand request) {
        Map<String, String> fields = new TreeMap<>(request.getExtFields());
        fields.remove(SIGNATURE);
        Mac mac = keyed(SIGNERS.get(), user);
        // The binary header turns an empty value into null.
        fields.values().forEach(value -> mac.update(Objects.toString(value, "").getBytes(UTF_8)));
        return Base64.getEncoder().encode(mac.doFinal(request.getBody()));
    }

    byte[] prove(byte[] statement) {
        return ByteBuffer.allocate(PROOF_BYTES)
                .put(proofBy(users.get(0), statement))
                .put(proofBy(users.get(users.size() - 1), statement))
                .array();
    }

    /** Whether the prover has any credentials in common with this broker. */
    boolean verify(byte[] statement, byte[] proof) {
        return users.stream()
                .map(user -> proofBy(user, statement))
                .anyMatch(expected -> MessageDigest.isEqual(expected, Arrays.copyOf(proof, MAC_BYTES))
                        || MessageDigest.isEqual(expected, Arrays.copyOfRange(proof, MAC_BYTES, PROOF_BYTES)));
    }

    private static byte[] proofBy(User user, byte[] statement) {
        Mac mac = keyed(newMac("HmacSHA256"), user);
        mac.update(("mqcontroller replication\0" + user.name() + "\0").getBytes(UTF_8));
        return mac.doFinal(statement);
    }

    private static Mac newMac(String algorithm) {
        try {
            return Mac.getInstance(algorithm);
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("this JVM has no " + algorithm, e);
        }
    }

    /** Also discards what the MAC has read before. */
    private static Mac keyed(Mac mac, User user) {
        try {
            mac.init(new SecretKeySpec(user.secret().getBytes(UTF_8), mac.getAlgorithm()));
            return mac;
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("this JVM rejects a key for " + mac.getAlgorithm(), e);
        }
    }
}
