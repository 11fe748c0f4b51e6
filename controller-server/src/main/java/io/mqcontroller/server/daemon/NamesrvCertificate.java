package io.mqcontroller.server.daemon;

import io.mqcontroller.proto.config.FileWatch;
import io.mqcontroller.wire.tls.CertifiedKey;
import java.lang.reflect.Method;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/** Makes a name server load a renewed certificate whose key is unchanged. RocketMQ waits until both files have changed. */
@NullMarked
final class NamesrvCertificate {
    private NamesrvCertificate() {}

    /** @param nameServer RocketMQ's running {@code NamesrvController} */
    static void follow(Object nameServer) throws ReflectiveOperationException {
        Class<?> settings = Class.forName("org.apache.rocketmq.remoting.netty.TlsSystemConfig");
        List<Path> files = new ArrayList<>();
        for (String setting : List.of("tlsServerCertPath", "tlsServerKeyPath")) {
            if (settings.getField(setting).get(null) instanceof String file) {
                files.add(Path.of(file));
            }
        }
        if (files.size() < 2) {
            return;
        }
        Optional<String> password = Optional.ofNullable(
                (String) settings.getField("tlsServerKeyPassword").get(null));
        Object port = nameServer.getClass().getMethod("getRemotingServer").invoke(nameServer);
        Method load = port.getClass().getMethod("loadSslContext");
        new FileWatch(
                        files,
                        () -> {
                            // RocketMQ accepts the key of another certificate, and then fails each handshake.
                            CertifiedKey.read(files.get(0), files.get(1), password);
                            return load.invoke(port);
                        },
                        failure ->
                                System.err.println("mqnamesrv: the previous certificate remains in effect: " + failure))
                .start();
    }
}
