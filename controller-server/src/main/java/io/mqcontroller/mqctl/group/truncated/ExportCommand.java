package io.mqcontroller.mqctl.group.truncated;

import com.google.protobuf.ByteString;
import io.mqcontroller.mqctl.group.Loss;
import io.mqcontroller.mqctl.report.Report;
import io.mqcontroller.mqctl.report.Units;
import io.mqcontroller.proto.controller.TruncatedMessage;
import io.mqcontroller.proto.controller.TruncationAction;
import io.mqcontroller.proto.controller.TruncationResponse;
import io.mqcontroller.shared.text.Plural;
import io.mqcontroller.wire.client.CallException;
import io.mqcontroller.wire.client.ExitCode;
import io.mqcontroller.wire.json.Fields;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.ObjectWriteContext;
import tools.jackson.core.StreamWriteFeature;
import tools.jackson.core.exc.JacksonIOException;
import tools.jackson.core.json.JsonFactory;

/** {@code mqctl group truncated export}: streams saved messages as JSON Lines, holding one body at a time. */
@Command(name = "export", description = "Writes truncated messages with their bodies and properties as JSON Lines.")
final class ExportCommand extends SavedMessagesCommand {
    /** Half of the launcher's heap. */
    private static final int MAX_BODY_BYTES = 128 << 20;

    @Option(
            names = "--file",
            paramLabel = "FILE",
            description = "Write to this new file, which only you can read. Default: standard output.")
    private Path file;

    private TruncatedMessage first;
    private ByteString body = ByteString.EMPTY;
    private long count;

    @Override
    ExitCode read(TruncationClient client, List<Loss> losses) throws CallException {
        if (file == null) {
            export(client, losses, session().out());
            return session().isOutputGone() ? ExitCode.FAILED : ExitCode.OK;
        } else if (Files.exists(file)) {
            throw new CallException(ExitCode.PRECONDITION, file + " already exists; name another file");
        }
        try {
            exportToFile(client, losses);
        } catch (IOException e) {
            throw failure(e);
        }
        session()
                .print(new Report("Export")
                        .field("file", file.toString())
                        .field("messages", count)
                        .line("written: " + Plural.count(count, "message") + " to " + file));
        return ExitCode.OK;
    }

    /** The file appears only when it is complete and synced, because it may become the last copy. */
    private void exportToFile(TruncationClient client, List<Loss> losses) throws IOException, CallException {
        Path draft = Files.createTempFile(file.toAbsolutePath().getParent(), "export", ".part");
        draft.toFile().deleteOnExit();
        try (FileOutputStream out = new FileOutputStream(draft.toFile())) {
            export(client, losses, out);
            out.getFD().sync();
            Files.move(draft, file);
        } finally {
            Files.deleteIfExists(draft);
        }
    }

    private void export(TruncationClient client, List<Loss> losses, OutputStream out) throws CallException {
        JsonFactory lines = JsonFactory.builderWithJackson2Defaults()
                .rootValueSeparator("")
                .disable(StreamWriteFeature.AUTO_CLOSE_TARGET)
                .build();
        try (JsonGenerator json = lines.createGenerator(ObjectWriteContext.empty(), out)) {
            for (Loss loss : losses) {
                client.ask(loss, request(TruncationAction.TRUNCATION_ACTION_EXPORT), page -> {
                    add(json, loss, page);
                    return file != null || !session().isOutputGone();
                });
            }
        } catch (JacksonIOException e) {
            throw failure(e.getCause());
        }
    }

    /** The body of a page's last message may continue on the next page. */
    private void add(JsonGenerator json, Loss loss, TruncationResponse page) throws CallException {
        for (int i = 0; i < page.getMessagesCount(); i++) {
            first = first == null ? page.getMessages(i) : first;
            body = body.concat(page.getMessages(i).getBody());
            if (body.size() > MAX_BODY_BYTES) {
                throw new CallException(
                        ExitCode.FAILED,
                        "the body at offset " + first.getOffset() + " exceeds " + Units.bytes(MAX_BODY_BYTES)
                                + "; resend it, or select other topics");
            } else if (i < page.getMessagesCount() - 1 || page.getNextBodyOffset() == 0) {
                writeLine(json, loss);
                first = null;
                body = ByteString.EMPTY;
                count++;
            }
        }
    }

    private void writeLine(JsonGenerator json, Loss loss) {
        boolean text = body.isValidUtf8();
        Map<String, Object> fields = fields(loss, first);
        fields.put("flag", first.getFlag());
        fields.put("reconsumeTimes", first.getReconsumeTimes());
        fields.put("properties", new TreeMap<>(first.getPropertiesMap()));
        fields.put("bodyCompression", first.getBodyCompression().isEmpty() ? null : first.getBodyCompression());
        fields.put("bodyEncoding", text ? "utf-8" : "base64");
        json.writeStartObject();
        Fields.writeProperties(json, fields);
        json.writeName("body");
        if (text) {
            json.writeString(new InputStreamReader(body.newInput(), StandardCharsets.UTF_8), -1);
        } else {
            json.writeBinary(body.newInput(), body.size());
        }
        json.writeEndObject();
        json.writeRaw('\n');
    }

    private static CallException failure(IOException cause) {
        return new CallException(ExitCode.FAILED, "cannot write the export: " + cause);
    }
}
