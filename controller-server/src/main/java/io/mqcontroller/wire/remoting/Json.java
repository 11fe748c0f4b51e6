package io.mqcontroller.wire.remoting;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import java.io.OutputStream;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.JsonParser;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.ObjectWriteContext;
import tools.jackson.core.StreamReadConstraints;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.core.util.JsonRecyclerPools;

/** Makes the JSON parsers and generators of this project: streaming, with limits. */
public final class Json {
    private static final JsonFactory FACTORY = JsonFactory.builderWithJackson2Defaults()
            .streamReadConstraints(StreamReadConstraints.builder()
                    .maxNestingDepth(8)
                    .maxNameLength(256)
                    .maxNumberLength(32)
                    .maxStringLength(64 * 1024)
                    .build())
            // Buffers by thread are cheapest: event loops are few platform threads.
            .recyclerPool(JsonRecyclerPools.threadLocalPool())
            // Names come from strangers, and must not fill the JVM's table of interned strings.
            .disable(JsonFactory.Feature.INTERN_PROPERTY_NAMES)
            .build();

    private Json() {}

    public static JsonParser parser(byte[] bytes, int offset, int length) {
        return FACTORY.createParser(ObjectReadContext.empty(), bytes, offset, length);
    }

    public static JsonParser parser(ByteBuf bytes) {
        return FACTORY.createParser(ObjectReadContext.empty(), ByteBufUtil.getBytes(bytes));
    }

    public static JsonGenerator generator(OutputStream out) {
        return FACTORY.createGenerator(ObjectWriteContext.empty(), out);
    }
}
