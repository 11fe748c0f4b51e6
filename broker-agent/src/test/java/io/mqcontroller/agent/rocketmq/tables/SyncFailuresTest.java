package io.mqcontroller.agent.rocketmq.tables;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Optional;
import java.util.concurrent.ExecutionException;
import org.apache.rocketmq.client.exception.MQBrokerException;
import org.apache.rocketmq.remoting.exception.RemotingConnectException;
import org.apache.rocketmq.remoting.protocol.ResponseCode;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("stores")
class SyncFailuresTest {
    private static final String MASTER = "10.0.0.1:10911";
    private final Exception unreachable = new RemotingConnectException(MASTER);

    private final SyncFailures failures = new SyncFailures(MASTER);

    @Test
    void rejectedCredentialsNameTheirKey() {
        failures.onFailure(
                new ExecutionException(new MQBrokerException(ResponseCode.NO_PERMISSION, "check signature failed")),
                0,
                0);
        assertEquals(
                Optional.of(new SyncFailures.Cause(
                        "the master 10.0.0.1:10911 rejects its credentials; check innerClientAuthenticationCredentials"
                                + " (check signature failed)",
                        true)),
                failures.cause());
    }

    @Test
    void anUnreachableMasterIsNamedByItsAddress() {
        failures.onFailure(unreachable, 0, 0);
        assertTrue(failures.cause().orElseThrow().text().startsWith("it cannot reach the master at " + MASTER));
    }

    @Test
    void aDeadMasterDoesNotOutdateTheMetadata() {
        failures.onFailure(unreachable, 1_000, 900);
        failures.onFailure(unreachable, 100_000, 900);
        assertFalse(failures.isOutdated());
    }

    @Test
    void aMasterThatGoesOnReplicatingOutdatesTheMetadataAlsoAfterItsDeath() {
        failures.onFailure(unreachable, 1_000, 900);
        failures.onFailure(unreachable, 20_000, 19_000);
        failures.onFailure(unreachable, 30_000, 0);
        assertTrue(failures.isOutdated());

        failures.onSuccess();
        assertFalse(failures.isOutdated());
        assertEquals(Optional.empty(), failures.cause());
    }
}
