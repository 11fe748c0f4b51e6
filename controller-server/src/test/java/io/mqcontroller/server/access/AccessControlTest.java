package io.mqcontroller.server.access;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mqcontroller.controller.config.AccessSettings;
import io.mqcontroller.controller.config.AccessSettings.Demand;
import io.mqcontroller.controller.config.CertificateRole;
import io.mqcontroller.controller.config.UserRole;
import io.mqcontroller.server.access.Caller.Proof;
import io.mqcontroller.server.access.Users.User;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests who is who, and who may do what. */
class AccessControlTest {
    private static final Caller UNKNOWN = Caller.unknown(true, "/10.0.0.9:5");
    private static final Map<Right, Set<UserRole>> HOLDERS = new EnumMap<>(Map.of(
            Right.NONE, EnumSet.allOf(UserRole.class),
            Right.MEMBER, EnumSet.of(UserRole.CONTROLLER),
            Right.BROKER, EnumSet.of(UserRole.CONTROLLER, UserRole.BROKER),
            Right.LOOK_UP, EnumSet.allOf(UserRole.class),
            Right.INSPECT, EnumSet.of(UserRole.CONTROLLER, UserRole.OPERATOR, UserRole.READER),
            Right.READ, EnumSet.of(UserRole.CONTROLLER, UserRole.OPERATOR, UserRole.READER),
            Right.OPERATE, EnumSet.of(UserRole.CONTROLLER, UserRole.OPERATOR)));

    private static AccessControl access(Demand demand) {
        return new AccessControl(
                "c",
                new AccessSettings(
                        demand,
                        Optional.empty(),
                        Optional.empty(),
                        new TreeSet<>(Set.of(1005)),
                        Optional.empty(),
                        List.of(new CertificateRole(UserRole.BROKER, "*.brokers.example"))),
                new Users(Map.of("alice", new User(UserRole.OPERATOR, "s"))),
                new Enforcement(demand, false, 0),
                TrustedHosts.loopback(),
                channel -> List.of(),
                AccessObserver.NONE,
                () -> 0);
    }

    @Test
    void everyRightIsHeldByItsRolesAndNobodyElse() {
        AccessControl access = access(Demand.FORCE);
        assertEquals(EnumSet.allOf(Right.class), HOLDERS.keySet());
        for (Right right : Right.values()) {
            assertEquals(
                    right == Right.NONE,
                    access.refusal(UNKNOWN, right, "it", () -> "").isEmpty(),
                    right + " of nobody");
            for (UserRole role : UserRole.values()) {
                Caller caller = UNKNOWN.as(role, "x", Proof.CERTIFICATE);
                assertEquals(
                        HOLDERS.get(right).contains(role),
                        access.refusal(caller, right, "it", () -> "").isEmpty(),
                        right + " of a " + role);
            }
        }
    }

    @Test
    void aRevokedOperatorLosesSecretCertificateAndOpenConnections(@TempDir Path directory) throws IOException {
        AccessControl access = access(Demand.FORCE);
        Caller connected = access.certified(UNKNOWN, List.of("mqcontroller://c/operator/alice"));
        Path file = Files.createTempFile(directory, "users", "");
        AccessSettings settings = new AccessSettings(
                Demand.FORCE, Optional.empty(), Optional.empty(), new TreeSet<>(), Optional.of(file), List.of());
        Files.writeString(file, "#!revoked alice\nalice operator s\n#!revoked zoë\n");

        access.use(Users.read(settings));

        assertTrue(access.refusal(connected, Right.READ, "it", () -> "")
                .orElseThrow()
                .contains("revoked"));
        assertEquals(Optional.empty(), access.signedIn(UNKNOWN, "alice", "s").role());
        Map.of("operator/alice", false, "operator/zo%C3%AB", false, "operator/bob", true, "controller/alice", true)
                .forEach((name, hasRole) -> assertEquals(
                        hasRole,
                        access.certified(UNKNOWN, List.of("mqcontroller://c/" + name))
                                .role()
                                .isPresent(),
                        name));
        Files.writeString(file, "#!revoked\n");
        assertThrows(IOException.class, () -> Users.read(settings));
    }

    /** Who sees one can send it again. */
    @Test
    void aSignatureCountsForOperatorsOverTlsOnly() {
        AccessControl access = access(Demand.FORCE);
        Caller plain = access.proved(Caller.unknown(false, "/10.0.0.9:5"), "alice", "s"::equals, Proof.SIGNATURE);
        assertTrue(access.refusal(plain, Right.READ, "it", () -> "").isEmpty());
        assertTrue(access.refusal(plain, Right.OPERATE, "it", () -> "")
                .orElseThrow()
                .contains("-Dtls.enable=true"));
        Caller encrypted = access.proved(UNKNOWN, "alice", "s"::equals, Proof.SIGNATURE);
        assertTrue(access.refusal(encrypted, Right.OPERATE, "it", () -> "").isEmpty());
        assertEquals("alice (signature) 10.0.0.9:5", encrypted.toString());
    }

    @Test
    void whoIsServedWithoutARightIsRemembered() {
        AccessControl access = access(Demand.FALSE);
        Caller wrong = access.proved(UNKNOWN, "alice", "other"::equals, Proof.SECRET);
        assertTrue(access.refusal(wrong, Right.OPERATE, "drain", () -> "").isEmpty());
        assertTrue(access.refusal(UNKNOWN, Right.BROKER, "heartbeat", () -> "broker a")
                .isEmpty());
        assertEquals(
                List.of(
                        new Refusals.Refusal("broker a", "heartbeat", "neither a certificate nor a signature", 0),
                        new Refusals.Refusal("10.0.0.9:5", "drain", "wrong secret for alice", 0)),
                access.lacking(1_000));
    }

    @Test
    void certificatesHaveTheRoleInTheirNamesOrThatOfTheConfiguration() {
        AccessControl access = access(Demand.FORCE);
        Map<String, Optional<UserRole>> roles = Map.of(
                "mqcontroller://c/operator/bob", Optional.of(UserRole.OPERATOR),
                "mqcontroller://c/controller/n1", Optional.of(UserRole.CONTROLLER),
                "mqcontroller://other/operator/bob", Optional.empty(),
                "b1.brokers.example", Optional.of(UserRole.BROKER),
                "b1.sub.brokers.example", Optional.empty(),
                "brokers.example", Optional.empty());
        roles.forEach((name, role) ->
                assertEquals(role, access.certified(UNKNOWN, List.of(name)).role(), name));
    }
}
