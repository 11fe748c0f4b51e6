package io.mqcontroller.mqctl.admin;

import io.mqcontroller.mqctl.client.Session;
import io.mqcontroller.shared.config.FileText;
import io.mqcontroller.wire.client.CallException;
import io.mqcontroller.wire.client.Endpoint;
import io.mqcontroller.wire.client.ExitCode;
import io.mqcontroller.wire.client.Login;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import javax.net.SocketFactory;
import javax.net.ssl.SSLSocketFactory;
import picocli.CommandLine.Option;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.dataformat.yaml.YAMLMapper;

/** Holds the options with which {@code mqctl} reaches name servers and brokers. */
public final class AdminOptions {
    private static final String TOOLS_FILE = "tools.yml";

    @Option(
            names = "--namesrv",
            paramLabel = "HOST:PORT,...",
            description = "The name servers. Default: those of the controllers' brokers.")
    private String nameServers = "";

    @Option(
            names = "--tools-file",
            paramLabel = "FILE",
            description = "The tools.yml with the brokers' administrator. Default: the one beside --cert, then"
                    + " the one in $$ROCKETMQ_HOME/conf.")
    private Optional<Path> toolsFile = Optional.empty();

    @Option(
            names = "--no-broker-tls",
            description = "Use TLS only for the controllers, and not for brokers and name servers.")
    private boolean plain;

    public List<Endpoint> nameServers() throws CallException {
        return Endpoint.parseAll(nameServers);
    }

    public AdminClient client(Session session) throws CallException {
        Optional<SSLSocketFactory> tls = session.login().currentTls().get();
        Optional<Path> file = toolsFile.or(() -> defaultToolsFile(session));
        return new AdminClient(
                plain || tls.isEmpty() ? SocketFactory.getDefault() : tls.get(),
                file.isEmpty() ? Optional.empty() : Optional.of(read(file.get())),
                session.timeoutMs());
    }

    private static Optional<Path> defaultToolsFile(Session session) {
        return Stream.concat(
                        Stream.ofNullable(session.loginOptions().get("cert"))
                                .map(cert -> Path.of(cert).resolveSibling(TOOLS_FILE)),
                        Stream.ofNullable(session.environment().get("ROCKETMQ_HOME"))
                                .map(home -> Path.of(home, "conf", TOOLS_FILE)))
                .filter(Files::exists)
                .findFirst();
    }

    static Login.User read(Path file) throws CallException {
        try {
            JsonNode keys = YAMLMapper.shared().readTree(FileText.read(file));
            if (keys.hasNonNull("accessKey") && keys.hasNonNull("secretKey")) {
                return new Login.User(
                        keys.path("accessKey").asString(),
                        keys.path("secretKey").asString());
            }
        } catch (IOException e) {
            throw new CallException(ExitCode.USAGE, "cannot read " + file + ": " + e + "; check --tools-file");
        } catch (JacksonException e) {
            // The parser's message would quote the secret.
            throw new CallException(ExitCode.USAGE, file + " is not valid YAML in UTF-8 or UTF-16; check --tools-file");
        }
        throw new CallException(
                ExitCode.USAGE, file + " needs the lines \"accessKey: USER\" and \"secretKey: PASSWORD\"");
    }
}
