package io.mqcontroller.server.console;

import com.google.protobuf.ByteString;
import io.mqcontroller.proto.controller.ConsoleResponse;
import io.mqcontroller.server.http.HttpPage.Answer;
import io.mqcontroller.wire.json.Fields;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.util.Map;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;
import org.jspecify.annotations.NullMarked;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.ObjectWriteContext;
import tools.jackson.core.StreamWriteFeature;
import tools.jackson.core.json.JsonFactory;

/**
 * Holds the result of a call of the console's API. Its body is streamed, so the JSON of all groups is never in memory uncompressed.
 *
 * @param status of HTTP
 * @param leading whether the leader has answered
 * @param body a JSON object
 */
@NullMarked
record ApiResponse(int status, boolean leading, Body body) {
    private static final JsonFactory JSON = JsonFactory.builderWithJackson2Defaults()
            .disable(StreamWriteFeature.AUTO_CLOSE_TARGET)
            .build();

    private static final int BUFFER_BYTES = 8 << 10;

    /** Writes bytes, and leaves the stream open. */
    @FunctionalInterface
    interface Body {
        void writeTo(OutputStream out) throws IOException;
    }

    /** @param fields must not change afterwards */
    static ApiResponse of(int status, boolean leading, Map<String, ?> fields) {
        return new ApiResponse(status, leading, out -> {
            try (JsonGenerator json = JSON.createGenerator(ObjectWriteContext.empty(), out)) {
                Fields.write(json, fields);
            }
        });
    }

    static ApiResponse of(ConsoleResponse forwarded) {
        return new ApiResponse(forwarded.getStatus(), forwarded.getLeading(), out -> {
            try (InputStream in = new GZIPInputStream(forwarded.getBody().newInput(), BUFFER_BYTES)) {
                in.transferTo(out);
            }
        });
    }

    ConsoleResponse toMessage() {
        return ConsoleResponse.newBuilder()
                .setStatus(status)
                .setLeading(leading)
                .setBody(ByteString.copyFrom(bytesOf(body, true)))
                .build();
    }

    /** An object with the fields of the envelope, and with the body as its {@code data} or its {@code error}. */
    Answer toAnswer(Map<String, ?> envelope, boolean gzip) {
        Body whole = out -> {
            try (JsonGenerator json = JSON.createGenerator(ObjectWriteContext.empty(), out)) {
                json.writeStartObject();
                Fields.writeProperties(json, envelope);
                json.writeName(status == 200 ? "data" : "error");
                // The generator writes the colon, and the body follows it directly on the stream.
                json.writeRawValue("");
                json.flush();
                body.writeTo(out);
                json.writeEndObject();
            }
        };
        Answer answer = new Answer(status, "application/json; charset=utf-8", bytesOf(whole, gzip));
        return gzip ? answer.with("Content-Encoding", "gzip") : answer;
    }

    static byte[] bytesOf(Body body, boolean gzip) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (OutputStream out = gzip ? new GZIPOutputStream(bytes, BUFFER_BYTES) : bytes) {
            body.writeTo(out);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return bytes.toByteArray();
    }
}
