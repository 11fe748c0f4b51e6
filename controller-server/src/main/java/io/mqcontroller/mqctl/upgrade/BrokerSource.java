package io.mqcontroller.mqctl.upgrade;

import io.mqcontroller.controller.config.RocketMqKeys;
import io.mqcontroller.shared.broker.BrokerConf;
import io.mqcontroller.shared.broker.StoreFiles;
import io.mqcontroller.wire.client.CallException;
import io.mqcontroller.wire.client.Endpoint;
import io.mqcontroller.wire.client.ExitCode;
import io.mqcontroller.wire.remoting.BrokerQuestion;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.TreeSet;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.json.JsonFactory;

/** Collects {@link BrokerFacts} from a configuration file, a store folder, or a running broker. */
public final class BrokerSource {
    private final String userHome;
    private final int timeoutMs;

    public BrokerSource(String userHome, int timeoutMs) {
        this.userHome = userHome;
        this.timeoutMs = timeoutMs;
    }

    /** @param name a {@code broker.conf}, a store folder, or the {@code host:port} of a running broker */
    public BrokerFacts read(String name) throws CallException {
        Path path = pathOf(name);
        try {
            if (Files.isDirectory(path)) {
                Properties config = new Properties();
                config.setProperty("storePathRootDir", path.toString());
                return ofStore(name, config);
            } else if (Files.exists(path)) {
                return ofStore(name, currentConfig(path));
            }
        } catch (IOException | UncheckedIOException e) {
            throw new CallException(ExitCode.FAILED, "cannot read " + name + ": " + e);
        } catch (IllegalArgumentException e) {
            throw new CallException(ExitCode.FAILED, e.getMessage());
        }
        if (!name.matches(".+:[0-9]+")) {
            throw new CallException(
                    ExitCode.USAGE,
                    name + " is not a broker.conf, a store directory, or the host:port of a running broker");
        }
        return ofRunning(name, Endpoint.parse(name));
    }

    private static Path pathOf(String name) throws CallException {
        try {
            return Path.of(name);
        } catch (InvalidPathException e) {
            throw new CallException(ExitCode.USAGE, name + " is not a valid path");
        }
    }

    /** Reads a file with which a broker is to start in controller mode. */
    public NewConfig readNew(Path file) throws CallException {
        try {
            return new NewConfig(file.toString(), withAgent(file), BrokerConf.readAsRocketMq(file));
        } catch (IllegalArgumentException | UncheckedIOException e) {
            throw new CallException(ExitCode.USAGE, e.getMessage());
        }
    }

    /** {@code bin/mqbroker} starts only in controller mode, so any other file is in use under RocketMQ's own launcher. */
    private Properties currentConfig(Path file) {
        Properties withAgent = withAgent(file);
        return Boolean.parseBoolean(withAgent.getProperty("enableControllerMode"))
                ? withAgent
                : BrokerConf.readAsRocketMq(file);
    }

    private Properties withAgent(Path file) {
        return BrokerConf.read(file, RocketMqKeys.all(), userHome).properties();
    }

    private BrokerFacts ofStore(String name, Properties config) throws IOException, CallException {
        config.values().removeIf(""::equals); // An empty path would name mqctl's working directory.
        StoreFiles store = StoreFiles.of(config, userHome);
        Path root = store.root();
        if (!Files.isDirectory(root)) {
            throw new CallException(
                    ExitCode.FAILED,
                    name + " has its store in " + root + " (storePathRootDir), which is not a directory");
        }
        CommitLogFolder log = CommitLogFolder.open(store.commitLogs());
        FileStore disk = Files.getFileStore(root);
        // As brokers reckon: what is kept for the superuser does not count.
        double used = disk.getTotalSpace() - disk.getUnallocatedSpace();
        return new BrokerFacts(
                name,
                config,
                Files.exists(store.abortMarker()),
                log.start(),
                log.end(),
                log.fileSizes(),
                store.dledgerLog().isPresent(),
                Files.exists(store.epochs()),
                used / Math.max(1, used + disk.getUsableSpace()),
                disk.getUsableSpace(),
                Optional.of(log));
    }

    private BrokerFacts ofRunning(String name, Endpoint endpoint) throws CallException {
        try {
            Properties config = new Properties();
            config.load(new ByteArrayInputStream(ask(endpoint, BrokerQuestion.CONFIGURATION)));
            Map<String, String> now = table(ask(endpoint, BrokerQuestion.RUNTIME_INFO));
            boolean dledger = Boolean.parseBoolean(BrokerFacts.valueIn(config, "enableDLegerCommitLog"));
            String size = BrokerFacts.valueIn(config, "mappedFileSizeCommitLog", "mapedFileSizeCommitLog");
            return new BrokerFacts(
                    name,
                    config,
                    true,
                    number(now, "commitLogMinOffset"),
                    number(now, "commitLogMaxOffset"),
                    size.isEmpty() ? Collections.emptySortedSet() : new TreeSet<>(List.of(Long.valueOf(size))),
                    dledger,
                    Boolean.parseBoolean(BrokerFacts.valueIn(config, "enableControllerMode")),
                    Double.parseDouble(now.getOrDefault("commitLogDiskRatio", "-1")),
                    -1,
                    Optional.empty());
        } catch (IOException | JacksonException | IllegalArgumentException e) {
            throw new CallException(
                    ExitCode.UNAVAILABLE,
                    "cannot read the status of broker " + name + ": " + e.getMessage()
                            + "; run this command on the broker's machine with its broker.conf or store directory instead");
        }
    }

    private byte[] ask(Endpoint endpoint, BrokerQuestion question) throws IOException {
        return question.ask(endpoint.host(), endpoint.port(), timeoutMs);
    }

    private static long number(Map<String, String> table, String name) {
        return Long.parseLong(table.getOrDefault(name, "-1"));
    }

    /** The texts of {@code {"table": {"name": "text", ...}}}. */
    private static Map<String, String> table(byte[] json) {
        Map<String, String> table = new HashMap<>();
        try (JsonParser parser = new JsonFactory().createParser(ObjectReadContext.empty(), json)) {
            while (parser.nextToken() != null) {
                if (parser.currentToken() == JsonToken.VALUE_STRING) {
                    table.put(parser.currentName(), parser.getString());
                }
            }
        }
        return table;
    }
}
