package io.mqcontroller.wire.remoting;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.NullMarked;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;

/** Holds the remark and all fields of a frame, which {@link IncomingFrame} skips unless the controller needs them. */
@NullMarked
public record HeaderTexts(String remark, SortedMap<String, String> fields) {
    private static final int BINARY_FIXED_BYTES = 2 + 1 + 2 + 4 + 4;

    static HeaderTexts of(IncomingFrame frame) throws IOException {
        return frame.headerType() == HeaderType.JSON ? readJson(frame) : readBinary(frame);
    }

    private static HeaderTexts readJson(IncomingFrame frame) throws IOException {
        String remark = "";
        SortedMap<String, String> fields = new TreeMap<>();
        try (JsonParser json = Json.parser(frame.header(), 0, frame.headerLength())) {
            json.nextToken();
            for (String member = json.nextName(); member != null; member = json.nextName()) {
                JsonToken value = json.nextToken();
                if (member.equals("remark") && value == JsonToken.VALUE_STRING) {
                    remark = json.getString();
                }
                if (!member.equals("extFields") || value != JsonToken.START_OBJECT) {
                    json.skipChildren();
                    continue;
                }
                for (String name = json.nextName(); name != null; name = json.nextName()) {
                    if (json.nextToken().isScalarValue()) {
                        fields.put(name, json.getString());
                    } else {
                        json.skipChildren();
                    }
                }
            }
        } catch (JacksonException e) {
            throw new IOException(e.getMessage(), e);
        }
        return new HeaderTexts(remark, fields);
    }

    /** The frame reader has already checked all lengths. */
    private static HeaderTexts readBinary(IncomingFrame frame) {
        SortedMap<String, String> fields = new TreeMap<>();
        ByteBuffer header = ByteBuffer.wrap(frame.header(), 0, frame.headerLength());
        header.position(BINARY_FIXED_BYTES);
        String remark = text(header, header.getInt());
        header.getInt();
        while (header.hasRemaining()) {
            String name = text(header, header.getShort());
            fields.put(name, text(header, header.getInt()));
        }
        return new HeaderTexts(remark, fields);
    }

    private static String text(ByteBuffer header, int length) {
        byte[] bytes = new byte[length];
        header.get(bytes);
        return new String(bytes, StandardCharsets.UTF_8);
    }
}
