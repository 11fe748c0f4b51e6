package io.mqcontroller.server.access;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mqcontroller.controller.config.AccessSettings;
import io.mqcontroller.controller.config.AccessSettings.Demand;
import io.mqcontroller.controller.config.UserRole;
import io.mqcontroller.controller.state.BrokerId;
import io.mqcontroller.controller.state.ClusterMetadata;
import io.mqcontroller.controller.state.GroupKey;
import io.mqcontroller.controller.state.MetadataRecord;
import io.mqcontroller.controller.state.Origin;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests what is excused while {@code authenticationEnabled=true} is in its grace period. */
class GracePeriodTest {
    private static final Caller AT_REPLICAS_HOST = Caller.unknown(false, "/10.0.0.1:5");
    private static final Caller ELSEWHERE = Caller.unknown(false, "/10.0.0.9:5");
    private static final ReplicaClaim REGISTERED = new ReplicaClaim("C", "a", 1, "10.0.0.1:10911");

    private final AtomicLong nowMs = new AtomicLong();
    private final AccessControl access = new AccessControl(
            "c",
            new AccessSettings(
                    Demand.TRUE, Optional.empty(), Optional.empty(), new TreeSet<>(), Optional.empty(), List.of()),
            new Users(Map.of()),
            new Enforcement(Demand.TRUE, false, 0),
            TrustedHosts.loopback(),
            channel -> List.of(),
            AccessObserver.NONE,
            nowMs::get);

    @BeforeEach
    void registerAReplica() {
        GroupKey group = new GroupKey("C", "a");
        ClusterMetadata metadata = ClusterMetadata.EMPTY.replayAll(List.of(
                new MetadataRecord.GroupCreated(group, 1, 0, 0),
                new MetadataRecord.ReplicaAdded(group, new BrokerId(1), REGISTERED.address(), "code", 2, false)));
        access.watch(() -> metadata);
        access.tick(true);
    }

    private boolean isServed(Caller caller, Right right, ReplicaClaim claim) {
        return access.refusal(caller, right, () -> "it", () -> "", () -> claim).isEmpty();
    }

    @Test
    void onlyTheRequestsOfARegisteredReplicaAreExcused() {
        for (Right right : Right.values()) {
            assertEquals(
                    Set.of(Right.NONE, Right.BROKER, Right.LOOK_UP).contains(right),
                    isServed(AT_REPLICAS_HOST, right, REGISTERED),
                    right.name());
        }
        for (ReplicaClaim other : List.of(
                ReplicaClaim.NONE,
                new ReplicaClaim("C", "a", 2, ""),
                new ReplicaClaim("C", "b", 1, ""),
                new ReplicaClaim("D", "a", 1, ""),
                new ReplicaClaim("C", "a", 1, "10.0.0.9:10911"))) {
            assertFalse(isServed(AT_REPLICAS_HOST, Right.BROKER, other), other.toString());
        }
        assertFalse(isServed(ELSEWHERE, Right.LOOK_UP, ReplicaClaim.NONE));
    }

    @Test
    void anExcusedHostIsAsRestrictedAsInProtectedMode() {
        assertEquals(Origin.Trust.RESTRICTED_ONCE_BEGUN, originOf(ELSEWHERE).trust());
        assertTrue(originOf(Caller.unknown(false, "/127.0.0.1:5")).vouched());
        assertTrue(originOf(ELSEWHERE.as(UserRole.BROKER, "inner", Caller.Proof.SECRET))
                .vouched());
    }

    private Origin originOf(Caller caller) {
        return new ConnectionOrigin(access, caller, "").of(caller);
    }

    @Test
    void aReplicaBehindNatMayLookUpTheLeaderOnceItHasSentAHeartbeat() {
        assertTrue(isServed(ELSEWHERE, Right.BROKER, REGISTERED));
        access.tick(true);
        assertTrue(isServed(ELSEWHERE, Right.LOOK_UP, ReplicaClaim.NONE));
    }

    @Test
    void aReplicaThatHasAuthenticatedExcusesNoOtherClient() {
        assertTrue(
                isServed(AT_REPLICAS_HOST.as(UserRole.BROKER, "inner", Caller.Proof.SECRET), Right.BROKER, REGISTERED));
        access.tick(true);
        assertFalse(isServed(AT_REPLICAS_HOST, Right.BROKER, REGISTERED));
        assertFalse(isServed(AT_REPLICAS_HOST, Right.LOOK_UP, ReplicaClaim.NONE));
    }

    @Test
    void neitherRejectedRequestsNorLookUpsKeepTheGraceRunning() {
        nowMs.set(Enforcement.QUIET_MS);
        assertFalse(isServed(ELSEWHERE, Right.BROKER, ReplicaClaim.NONE));
        assertTrue(isServed(AT_REPLICAS_HOST, Right.LOOK_UP, ReplicaClaim.NONE));
        access.tick(true);
        assertFalse(isServed(AT_REPLICAS_HOST, Right.BROKER, REGISTERED));
    }
}
