package io.mqcontroller.agent.metadata;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mqcontroller.agent.peers.Peers;
import java.util.Optional;
import org.apache.rocketmq.remoting.protocol.RemotingCommand;
import org.apache.rocketmq.remoting.protocol.ResponseCode;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("stores")
class SyncFailuresTest {
    private static final String MASTER = "10.0.0.1:10911";
    private final Exception unreachable = new Peers.UnreachableException(MASTER, "connection refused");

    private final SyncFailures failures = new SyncFailures(MASTER, 1_000);

    @Test
    void rejectedCredentialsNameTheirKey() {
        failures.onFailure(new Peers.RejectedException(
                MASTER, RemotingCommand.createResponseCommand(ResponseCode.NO_PERMISSION, "check signature failed")));
        assertEquals(
                Optional.of(new SyncFailures.Cause(
                        "the master 10.0.0.1:10911 rejects its credentials; check innerClientAuthenticationCredentials"
                                + " (check signature failed)",
                        true)),
                failures.cause());
    }

    @Test
    void anUnreachableMasterIsNamedByItsAddress() {
        failures.onFailure(unreachable);
        assertTrue(failures.cause().orElseThrow().text().startsWith("it cannot reach the master at " + MASTER));
    }

    @Test
    void aDeadMasterDoesNotOutdateTheMetadata() {
        failures.onFailure(unreachable);
        assertFalse(failures.isOutdated(Optional.of(900L)));
    }

    @Test
    void aCopyThatNeitherEndsNorFailsOutdatesTheMetadata() {
        assertFalse(failures.isOutdated(Optional.of(5_000L)));
        assertTrue(failures.isOutdated(Optional.of(19_000L)));
    }

    @Test
    void aMasterThatGoesOnReplicatingOutdatesTheMetadataAlsoAfterItsDeath() {
        failures.onFailure(unreachable);
        assertTrue(failures.isOutdated(Optional.of(19_000L)));
        assertTrue(failures.isOutdated(Optional.empty()));

        failures.onSuccess(30_000);
        assertFalse(failures.isOutdated(Optional.of(30_000L)));
        assertEquals(Optional.empty(), failures.cause());
    }
}
