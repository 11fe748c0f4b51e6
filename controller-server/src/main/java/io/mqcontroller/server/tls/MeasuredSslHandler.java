package io.mqcontroller.server.tls;

import io.mqcontroller.proto.frame.InputBuffer;
import io.netty.handler.ssl.SslHandler;
import java.util.concurrent.Executor;
import javax.net.ssl.SSLEngine;
import org.jspecify.annotations.NullMarked;

/** Decrypts an accepted connection, and reports the memory of its unfinished TLS record. */
@NullMarked
final class MeasuredSslHandler extends SslHandler implements InputBuffer {
    MeasuredSslHandler(SSLEngine engine, Executor keyWork) {
        super(engine, keyWork);
    }

    @Override
    public int heldBytes() {
        return internalBuffer().capacity();
    }
}
