package io.mqcontroller.server.remoting;

import io.mqcontroller.server.access.AccessControl;
import io.mqcontroller.server.access.Caller;
import io.mqcontroller.server.access.Caller.Proof;
import io.mqcontroller.server.access.Right;
import io.mqcontroller.wire.remoting.Field;
import io.mqcontroller.wire.remoting.IncomingFrame;
import io.mqcontroller.wire.remoting.RequestSignature;

/** Finds out who sends a request: by the certificate of his connection, or by the signature of the request. */
final class CallerOfRequest {
    /** How old a signed request of an operator may be, where it says when it was made. */
    private static final long MAX_AGE_MS = 300_000;

    private final AccessControl access;
    private final Caller ofConnection;

    CallerOfRequest(AccessControl access, Caller ofConnection) {
        this.access = access;
        this.ofConnection = ofConnection;
    }

    Caller of(IncomingFrame frame, Right needed) {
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
        Caller signed = access.proved(
                ofConnection,
                frame.text(Field.ACCESS_KEY),
                secret -> RequestSignature.isRight(frame, secret),
                Proof.SIGNATURE);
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
