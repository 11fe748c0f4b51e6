package io.mqcontroller.server.daemon;

import io.mqcontroller.proto.config.FileWatch;
import java.lang.reflect.Method;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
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
        Object port = nameServer.getClass().getMethod("getRemotingServer").invoke(nameServer);
        Method load = port.getClass().getMethod("loadSslContext");
        new FileWatch(
                        files,
                        () -> load.invoke(port),
                        failure -> System.err.println("mqnamesrv: the previous certificate remains in effect, because "
                                + files + " cannot be used: " + failure.getCause()))
                .start();
    }
}
