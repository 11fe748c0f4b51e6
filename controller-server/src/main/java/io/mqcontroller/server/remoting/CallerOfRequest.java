package io.mqcontroller.server.remoting;

import io.mqcontroller.server.access.AccessControl;
import io.mqcontroller.server.access.Caller;
import io.mqcontroller.server.access.Caller.Proof;
import io.mqcontroller.server.access.ReplicaClaim;
import io.mqcontroller.server.access.Right;
import io.mqcontroller.shared.config.Secrets;
import io.mqcontroller.wire.remoting.Field;
import io.mqcontroller.wire.remoting.IncomingFrame;
import io.mqcontroller.wire.remoting.RequestSignature;

/** Finds out who sends a request: by the certificate of his connection, or by the signature of the request. */
final class CallerOfRequest {
    /** How old a signed request of an operator may be, where it says when it was made. */
    private static final long MAX_AGE_MS = 300_000;

    private final AccessControl access;
    private final Caller ofConnection;
    /** The user whose signature was right last on this connection: failures of other clients do not slow it down. */
    private String verifiedUser;
    /** Whether the request that is being served came over the limit, and did not wait because it needs no signature. */
    private boolean skippedWait;

    CallerOfRequest(AccessControl access, Caller ofConnection) {
        this.access = access;
        this.ofConnection = ofConnection;
    }

    /** How long the check of this request's signature has to wait; 0: not at all. Called before {@link #of}. */
    long throttleMs(IncomingFrame frame) {
        skippedWait = false;
        if (access.ignoresCredentials() || ofConnection.role().isPresent() || !frame.has(Field.ACCESS_KEY)) {
            return 0;
        }
        String user = textOf(frame, Field.ACCESS_KEY);
        long throttleMs =
                user.equals(verifiedUser) || access.isFree(frame.code()) ? 0 : access.throttleMs(ofConnection, user);
        skippedWait = throttleMs > 0 && access.isExcused(ofConnection, RequestRights.of(frame), () -> claimOf(frame));
        return skippedWait ? 0 : throttleMs;
    }

    /** The replica for which a request speaks. A request for a new broker id speaks for none. */
    static ReplicaClaim claimOf(IncomingFrame frame) {
        Field id = switch (frame.code()) {
            case RequestCode.ALTER_SYNC_STATE_SET -> Field.MASTER_BROKER_ID;
            case RequestCode.APPLY_BROKER_ID -> Field.APPLIED_BROKER_ID;
            default -> Field.BROKER_ID;
        };
        if (frame.code() == RequestCode.GET_NEXT_BROKER_ID || !frame.has(id) || frame.isUnreadable(id)) {
            return ReplicaClaim.NONE;
        }
        return new ReplicaClaim(
                textOf(frame, Field.CLUSTER_NAME),
                textOf(frame, Field.BROKER_NAME),
                frame.number(id),
                addressOf(frame));
    }

    /** Where the broker says that it listens; empty for a request that has no such field. */
    static String addressOf(IncomingFrame frame) {
        return switch (frame.code()) {
            case RequestCode.REGISTER_BROKER -> textOf(frame, Field.BROKER_ADDRESS);
            case RequestCode.BROKER_HEARTBEAT -> textOf(frame, Field.BROKER_ADDR);
            default -> "";
        };
    }

    Caller of(IncomingFrame frame, Right needed) {
        if (access.ignoresCredentials()) {
            return ofConnection;
        }
        if (ofConnection.group().isPresent() && frame.code() != RequestCode.GET_METADATA_INFO) {
            // A request without a cluster is about the certificate's: see Requests.
            String named = textOf(frame, Field.CLUSTER_NAME);
            return ofConnection.inGroup(
                    named.isEmpty() ? ofConnection.group().get().cluster().orElse("") : named,
                    textOf(frame, Field.BROKER_NAME));
        }
        if (ofConnection.role().isPresent() || !frame.has(Field.ACCESS_KEY)) {
            return ofConnection;
        }
        if (!textOf(frame, Field.ACCESS_KEY).equals(verifiedUser) && RequestSignature.isRight(frame, Secrets.SAMPLE)) {
            // It guesses nothing, so it is not throttled: an unconfigured mqadmin on a trusted host signs like this.
            return ofConnection.because("it is signed with the secret of RocketMQ's sample files, which is public");
        }
        if (skippedWait) {
            // A check would tell the sender whether it has guessed right.
            return ofConnection.because(
                    "its signature was not checked, because this host has sent too many wrong ones");
        }
        Caller signed = access.proved(
                ofConnection,
                textOf(frame, Field.ACCESS_KEY),
                secret -> RequestSignature.isRight(frame, secret),
                Proof.SIGNATURE);
        verifiedUser = signed.role().isPresent() ? signed.name() : null;
        return needed == Right.OPERATE && signed.role().isPresent() && isOld(frame)
                ? ofConnection.because("the request was signed more than five minutes ago, or the clocks differ")
                : signed;
    }

    private static String textOf(IncomingFrame frame, Field field) {
        return frame.has(field) && !frame.isUnreadable(field) ? frame.text(field) : "";
    }

    private static boolean isOld(IncomingFrame frame) {
        return frame.has(Field.INVOKE_TIME)
                && Math.abs(System.currentTimeMillis() - frame.number(Field.INVOKE_TIME)) > MAX_AGE_MS;
    }
}
