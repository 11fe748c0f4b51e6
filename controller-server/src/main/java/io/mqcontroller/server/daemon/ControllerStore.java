package io.mqcontroller.server.daemon;

import static io.mqcontroller.shared.log.Quoted.quoted;

import io.mqcontroller.controller.config.ControllerConfig;
import io.mqcontroller.raft.core.Configuration;
import io.mqcontroller.raft.core.ConfiguredMember;
import io.mqcontroller.raft.core.NodeId;
import io.mqcontroller.raft.core.RecoveredState;
import io.mqcontroller.raft.log.DiskFullException;
import io.mqcontroller.raft.log.DiskReserve;
import io.mqcontroller.raft.log.NumberedStore;
import io.mqcontroller.raft.log.SelfRepairingLogStore;
import io.mqcontroller.raft.log.StoreOwner;
import io.mqcontroller.server.port.ControllerMembers;
import io.mqcontroller.shared.files.PrivateFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.security.SecureRandom;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Opens the store of a controller, and reads from it what the first start needs. */
final class ControllerStore {
    private static final Logger LOG = LoggerFactory.getLogger(ControllerStore.class);

    static final PrivateFiles PRIVATE_FILES = new PrivateFiles(
            line -> LOG.atWarn().addKeyValue("what", quoted(line)).log("event=file_mode"));

    /** The entries of a store, with their drafts and what a repair has set aside. */
    private static final Pattern ENTRY =
            Pattern.compile("(raft|history|reserve|tls|authentication-in-force|changed-at-run-time)([.-].*)?");

    private ControllerStore() {}

    /**
     * Opens the store, or creates it. If the disk is full, the reserve is freed for it.
     *
     * @throws IOException if it is damaged, belongs to another controller, or is in use
     */
    static SelfRepairingLogStore open(ControllerConfig config, DiskReserve reserve) throws IOException {
        Files.createDirectories(config.store());
        PRIVATE_FILES.closeDirectory(config.store(), ENTRY.asMatchPredicate());
        try {
            return open(config);
        } catch (DiskFullException noRoom) {
            LOG.atError()
                    .addKeyValue("what", quoted(noRoom.getMessage()))
                    .addKeyValue("now", quoted("the reserve is freed"))
                    .log("event=disk_full");
            reserve.free();
            return open(config);
        }
    }

    private static SelfRepairingLogStore open(ControllerConfig config) throws IOException {
        return SelfRepairingLogStore.open(
                config.store().resolve("raft"),
                storeOwner(config),
                config.members().size() > 1);
    }

    /**
     * The members of the first start. The store remembers them; their addresses come from the file, as long as it names the same
     * members.
     */
    static Configuration firstMembers(ControllerConfig config, NumberedStore store) throws IOException {
        Configuration inFile = Configuration.bootstrap(config.members().entrySet().stream()
                .map(member -> ConfiguredMember.bootstrapped(
                        member.getKey(),
                        ControllerMembers.addressOf(
                                member.getValue().toString(),
                                config.advertised().get(member.getKey()).toString())))
                .toList());
        if (store.incarnation() != RecoveredState.BOOTSTRAPPED) {
            return Configuration.NONE;
        }
        String told = inFile.members().values().stream()
                .map(member -> member.id() + "-" + member.address())
                .collect(Collectors.joining(";"));
        List<ConfiguredMember> remembered = Stream.of(
                        store.rememberFirstMembers(told).split(";"))
                .map(text -> text.split("-", 2))
                .map(parts -> ConfiguredMember.bootstrapped(new NodeId(parts[0]), parts[1]))
                .toList();
        Configuration first = Configuration.bootstrap(remembered);
        return first.members().keySet().equals(inFile.members().keySet()) ? inFile : first;
    }

    /** The owner that is written into a new store; that of a controller that joins has a random number, by which it is added. */
    private static StoreOwner storeOwner(ControllerConfig config) {
        long incarnation = config.joins() ? new SecureRandom().nextLong() | 1 : RecoveredState.BOOTSTRAPPED;
        return new StoreOwner(config.raftCluster(), config.self(), incarnation);
    }
}
