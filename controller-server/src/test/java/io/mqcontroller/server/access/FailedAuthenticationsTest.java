package io.mqcontroller.server.access;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;

/** Tests that guessing is slow, and that it does not slow down other clients. */
class FailedAuthenticationsTest {
    private static final Caller GUESSER = Caller.unknown(false, "/10.0.0.9:5");

    private final FailedAuthentications failures = new FailedAuthentications();

    private void fail(Caller caller, long nowMs) {
        failures.add(FailedAuthentications.Protocol.RPC, caller, "admin", "wrong secret for admin", nowMs);
    }

    @Test
    void aHostGetsTenGuessesASecondWhateverPortOrProxyHeaderItUses() {
        int guesses = 0;
        for (int nowMs = 0; nowMs < 60_000; nowMs++) {
            Caller caller = Caller.unknown(false, "192.0.2." + nowMs % 256 + ":1 by proxy 10.0.0.9:" + nowMs);
            if (failures.throttleMs(caller, "admin", nowMs) == 0) {
                fail(caller, nowMs);
                guesses++;
            }
        }
        assertEquals(610, guesses);
    }

    @Test
    void otherHostsAndUsersDoNotWaitAndTheSameOnesOnlyBriefly() {
        for (int i = 0; i < 1_000; i++) {
            fail(GUESSER, 0);
        }
        assertEquals(0, failures.throttleMs(Caller.unknown(false, "/10.0.0.1:5"), "admin", 0));
        assertEquals(0, failures.throttleMs(GUESSER, "inner", 0));
        assertEquals(200, failures.throttleMs(GUESSER, "admin", 0));
    }
}
