package io.mqcontroller.server.console;

import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.ObjectWriteContext;
import tools.jackson.core.json.JsonFactory;

/** Writes a JSON document to memory. */
final class ConsoleJson {
    private static final JsonFactory JSON =
            JsonFactory.builderWithJackson2Defaults().build();

    private ConsoleJson() {}

    /** Writes the content of a document. */
    @FunctionalInterface
    interface Content {
        void writeTo(JsonGenerator json);
    }

    static byte[] bytes(Content content) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (JsonGenerator json = JSON.createGenerator(ObjectWriteContext.empty(), bytes)) {
            content.writeTo(json);
        }
        return bytes.toByteArray();
    }

    static String text(Content content) {
        return new String(bytes(content), StandardCharsets.UTF_8);
    }
}
