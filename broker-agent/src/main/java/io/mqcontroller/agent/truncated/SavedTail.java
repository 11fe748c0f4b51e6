package io.mqcontroller.agent.truncated;

import com.google.protobuf.InvalidProtocolBufferException;
import io.mqcontroller.agent.core.replica.AgentListener;
import io.mqcontroller.proto.controller.SavedTailFile;
import io.mqcontroller.proto.controller.TruncationAck;
import io.mqcontroller.proto.controller.TruncationState;
import io.mqcontroller.proto.controller.TruncationSummary;
import io.mqcontroller.shared.files.FileSync;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.util.Locale;
import java.util.Optional;

/** One directory of truncated messages, with its summary and its state. */
final class SavedTail {
    private static final String SUMMARY = "summary";
    private static final int MAX_TEXT_LENGTH = 255;
    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("yyyyMMdd-HHmmss", Locale.ROOT);

    private final Path directory;
    private final long end;
    private final ResendJournal journal;
    private TruncationSummary stored;
    private String resendError = "";

    private SavedTail(Path directory, SavedTailFile file) throws IOException {
        this.directory = directory;
        end = file.getEndOffset();
        stored = file.getSummary();
        journal = new ResendJournal(directory, stored.getFromOffset());
    }

    static boolean isTail(Path directory) {
        return directory.getFileName().toString().matches("\\d{8}-\\d{6}-from-\\d+(\\.\\d+)?")
                && Files.isDirectory(directory);
    }

    /** Counts the messages, unless that was done before. */
    static SavedTail open(Path directory, AgentListener log) throws IOException {
        Optional<SavedTailFile> known = readSummary(directory);
        if (known.isPresent()) {
            return new SavedTail(directory, known.get());
        }
        SavedTail tail = new SavedTail(directory, TailCount.of(directory));
        try {
            tail.setState(TruncationState.TRUNCATION_STATE_OPEN);
        } catch (IOException e) {
            // A full disk must not hide the loss.
            log.warn("cannot write the summary of " + directory + "; the next start counts its messages again", e);
        }
        return tail;
    }

    private static Optional<SavedTailFile> readSummary(Path directory) throws IOException {
        try {
            return Optional.of(SavedTailFile.parseFrom(Files.readAllBytes(directory.resolve(SUMMARY))))
                    .filter(file -> file.hasSummary() && file.getEndOffset() > 0);
        } catch (NoSuchFileException | InvalidProtocolBufferException absentOrCorrupt) {
            return Optional.empty();
        }
    }

    String id() {
        return directory.getFileName().toString();
    }

    TruncationSummary summary() {
        return stored.toBuilder()
                .setId(id())
                .setDirectory(shortened(directory.toString()))
                .setTruncatedAtWallMs(truncatedAtWallMs())
                .setResentMessages(journal.count())
                .setResendError(resendError)
                .build();
    }

    private long truncatedAtWallMs() {
        try {
            return LocalDateTime.parse(id().substring(0, id().indexOf("-from-")), TIME)
                    .toInstant(ZoneOffset.UTC)
                    .toEpochMilli();
        } catch (DateTimeParseException renamed) {
            return 0;
        }
    }

    long changedAtWallMs() {
        return directory.toFile().lastModified();
    }

    /** Whether it may hold acknowledged messages that were neither resent nor dismissed. */
    boolean isOpenLoss() {
        return stored.getState() == TruncationState.TRUNCATION_STATE_OPEN
                && stored.getAcknowledged() != TruncationAck.TRUNCATION_ACK_NEVER
                && stored.getMessages() + stored.getUnreadableBytes() > 0;
    }

    TailReader read(long position) throws IOException {
        return new TailReader(directory, Math.max(position, stored.getFromOffset()), end);
    }

    ResendJournal journal() {
        return journal;
    }

    /** Durable on return. */
    void setState(TruncationState state) throws IOException {
        write(stored.toBuilder().setState(state).build());
    }

    /** Durable on return. */
    void markAcknowledged() throws IOException {
        write(stored.toBuilder()
                .setAcknowledged(TruncationAck.TRUNCATION_ACK_POSSIBLE)
                .build());
    }

    private void write(TruncationSummary next) throws IOException {
        FileSync.replace(
                directory.resolve(SUMMARY),
                SavedTailFile.newBuilder()
                        .setSummary(next)
                        .setEndOffset(end)
                        .build()
                        .toByteArray());
        stored = next;
        resendError = "";
    }

    void setResendError(String error) {
        resendError = shortened(error);
    }

    /** Summaries travel in heartbeats, whose size is limited. */
    static String shortened(String text) {
        return text.substring(0, Math.min(MAX_TEXT_LENGTH, text.length()));
    }
}
