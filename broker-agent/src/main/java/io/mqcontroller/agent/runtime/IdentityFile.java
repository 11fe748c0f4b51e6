package io.mqcontroller.agent.runtime;

import io.mqcontroller.agent.core.Identity;
import io.mqcontroller.agent.store.StoreRepair;
import io.mqcontroller.shared.files.FileSync;
import io.mqcontroller.shared.files.PrivateFiles;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Optional;

/**
 * Stores the broker's identity in the same two files as RocketMQ's own brokers: {@code cluster#brokerName#id}, and
 * while the id is applied for {@code cluster#brokerName#id#checkCode} in a file with the suffix {@code -temp}. So a
 * broker can move to the agent and back. Both files are synced, the folder too, and the final identity has a backup
 * beside it: RocketMQ's own broker, which may write here in between, does not sync.
 *
 * <p>A file with the suffix {@code -rejected} marks an identity that another broker runs under. An operator removes it. One with
 * the suffix {@code -secret} has the secret with which the agent proves a change of host. The check code cannot serve for that: it is an
 * address and a time, and RocketMQ's file drops it.
 */
final class IdentityFile {
    private static final int SECRET_BYTES = 32;

    private final Path file;
    private final Path temporary;
    private final Path rejection;
    private final Path secret;

    IdentityFile(Path file) {
        this.file = file.toAbsolutePath();
        temporary = this.file.resolveSibling(file.getFileName() + "-temp");
        rejection = this.file.resolveSibling(file.getFileName() + "-rejected");
        secret = this.file.resolveSibling(file.getFileName() + "-secret");
    }

    /**
     * Reads the final identity, else the one that is applied for, else nothing.
     *
     * @throws IOException if there is a file that can't be read or understood; a broker must not take a second identity
     *     then
     */
    Optional<Identity> read() throws IOException {
        if (Files.exists(file)) {
            Identity identity = parse(file, 3);
            backUp();
            return Optional.of(Files.exists(rejection) ? identity.asRejected() : identity);
        }
        return Files.exists(temporary) ? Optional.of(parse(temporary, 4)) : Optional.empty();
    }

    /** Reads the secret, or makes and stores one. A store without an identity gets a new one, because it may be a copy of another. */
    String secret() throws IOException {
        if (Files.exists(secret) && (Files.exists(file) || Files.exists(temporary))) {
            String stored =
                    Files.readString(secret, StandardCharsets.ISO_8859_1).strip();
            if (stored.length() == 2 * SECRET_BYTES && stored.chars().allMatch(HexFormat::isHexDigit)) {
                return stored;
            }
        }
        byte[] random = new byte[SECRET_BYTES];
        new SecureRandom().nextBytes(random);
        String made = HexFormat.of().formatHex(random);
        Path draft = FileSync.draftOf(secret);
        if (!Files.isDirectory(secret.getParent())) {
            Files.createDirectories(secret.getParent());
        }
        Files.deleteIfExists(draft);
        Files.createFile(draft, PrivateFiles.OWNER_ONLY);
        FileSync.publish(Files.writeString(draft, made), secret);
        return made;
    }

    void store(Identity identity) throws IOException {
        String text = identity.cluster() + "#" + identity.brokerName() + "#" + identity.brokerId();
        if (identity.rejected()) {
            write(
                    rejection,
                    "Another broker runs as " + text
                            + ". While this file exists, this broker takes no role under that id."
                            + " See the runbook BrokerIdentityConflict.\n");
        } else if (identity.checkCode().isPresent()) {
            write(temporary, text + "#" + identity.checkCode().get());
        } else {
            // The rejection was of an identity that an operator has removed.
            Files.deleteIfExists(rejection);
            write(file, text);
            backUp();
            Files.deleteIfExists(temporary);
        }
    }

    private static Identity parse(Path path, int parts) throws IOException {
        String[] part = Files.readString(path).strip().split("#", parts);
        try {
            if (part.length == parts) {
                Optional<String> checkCode = parts == 4 ? Optional.of(part[3]) : Optional.empty();
                return new Identity(part[0], part[1], Long.parseLong(part[2]), checkCode);
            }
        } catch (IllegalArgumentException notANumber) {
            // The error is reported below, with what would be right.
        }
        throw new IOException(path + " does not hold cluster#brokerName#brokerId" + (parts == 4 ? "#checkCode" : "")
                + "; correct it, or remove it to get a new id");
    }

    private void backUp() throws IOException {
        Path backup = StoreRepair.backupOf(file);
        byte[] content = Files.readAllBytes(file);
        if (!Files.exists(backup) || !Arrays.equals(content, Files.readAllBytes(backup))) {
            FileSync.replace(backup, content);
        }
    }

    private static void write(Path path, String text) throws IOException {
        FileSync.replace(path, text.getBytes(StandardCharsets.UTF_8));
    }
}
