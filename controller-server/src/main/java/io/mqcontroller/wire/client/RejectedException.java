package io.mqcontroller.wire.client;

import java.io.IOException;

/** A controller is there, but TLS or the credentials keep the connection from being used. Trying again does not help. */
final class RejectedException extends IOException {
    RejectedException(String message) {
        super(message);
    }
}
