package io.mqcontroller.server.daemon;

import io.mqcontroller.shared.config.FileWatch;
import io.mqcontroller.shared.net.CertificateNames;
import io.mqcontroller.shared.net.RoleUri;
import io.mqcontroller.wire.tls.Certificates;
import io.mqcontroller.wire.tls.CertifiedKey;
import java.io.IOException;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/** Makes a name server load changed TLS files if they fit. RocketMQ's own watcher checks nothing, and misses a certificate with an unchanged key. */
@NullMarked
final class NamesrvCertificate {
    private NamesrvCertificate() {}

    /** @param nameServer RocketMQ's running {@code NamesrvController} */
    static void follow(Object nameServer) throws ReflectiveOperationException {
        Class<?> settings = Class.forName("org.apache.rocketmq.remoting.netty.TlsSystemConfig");
        List<Path> files = new ArrayList<>();
        for (String setting : List.of("tlsServerCertPath", "tlsServerKeyPath", "tlsServerTrustCertPath")) {
            if (settings.getField(setting).get(null) instanceof String file) {
                files.add(Path.of(file));
            } else {
                break;
            }
        }
        if (files.size() < 2) {
            return;
        }
        Optional<String> password = Optional.ofNullable(
                (String) settings.getField("tlsServerKeyPassword").get(null));
        Object port = nameServer.getClass().getMethod("getRemotingServer").invoke(nameServer);
        Method load = port.getClass().getMethod("loadSslContext");
        stopOwnWatcher(nameServer);
        List<RoleUri> initial = rolesIn(files.get(0));
        new FileWatch(
                        files,
                        () -> {
                            // RocketMQ accepts the key of another certificate, and then fails each handshake.
                            CertifiedKey next = CertifiedKey.read(files.get(0), files.get(1), password);
                            RoleUri.checkReplacement(
                                    files.get(0),
                                    CertificateNames.of(next.chain().get(0)),
                                    initial,
                                    role -> role.role().equals(RoleUri.NAME_SERVER));
                            return load.invoke(port);
                        },
                        failure ->
                                System.err.println("mqnamesrv: the previous certificate remains in effect: " + failure))
                .start();
    }

    private static void stopOwnWatcher(Object nameServer) throws ReflectiveOperationException {
        for (Field field : nameServer.getClass().getDeclaredFields()) {
            if (field.getName().equals("fileWatchService")
                    && field.trySetAccessible()
                    && field.get(nameServer) != null) {
                field.getType().getMethod("shutdown").invoke(field.get(nameServer));
            }
        }
    }

    private static List<RoleUri> rolesIn(Path certificate) {
        try {
            return RoleUri.among(
                    CertificateNames.of(Certificates.read(certificate).get(0)));
        } catch (IOException unusable) {
            return List.of();
        }
    }
}
