package io.mqcontroller.server.remoting;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.mqcontroller.server.access.Right;
import io.mqcontroller.wire.remoting.Answer;
import io.mqcontroller.wire.remoting.FrameReader;
import io.mqcontroller.wire.remoting.FrameWriter;
import io.mqcontroller.wire.remoting.HeaderType;
import io.netty.buffer.UnpooledByteBufAllocator;
import java.lang.reflect.Field;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** The right that each of RocketMQ's requests needs. A request without an entry here fails the build. */
class RequestRightsTest {
    private static final Map<Integer, Right> RIGHTS = new TreeMap<>(Map.ofEntries(
            Map.entry(904, Right.BROKER),
            Map.entry(1001, Right.BROKER),
            Map.entry(1002, Right.BROKER),
            Map.entry(1003, Right.BROKER),
            Map.entry(1004, Right.LOOK_UP),
            Map.entry(1005, Right.LOOK_UP),
            Map.entry(1006, Right.INSPECT),
            // Never taken.
            Map.entry(1008, Right.OPERATE),
            Map.entry(1009, Right.OPERATE),
            Map.entry(1010, Right.OPERATE),
            Map.entry(1011, Right.OPERATE),
            Map.entry(1012, Right.BROKER),
            Map.entry(1013, Right.BROKER),
            Map.entry(0, Right.OPERATE)));

    private static Right of(Answer request) throws Exception {
        return RequestRights.of(new FrameReader()
                .read(
                        FrameWriter.onewayRequest(UnpooledByteBufAllocator.DEFAULT, HeaderType.JSON, 1, request),
                        FrameReader.MAX_FRAME_BYTES));
    }

    @Test
    void everyRequestNeedsItsRight() throws Exception {
        Map<Integer, Right> needed = new TreeMap<>();
        for (Field code : RequestCode.class.getFields()) {
            needed.put(code.getInt(null), of(Answer.of(code.getInt(null), "")));
        }
        assertEquals(RIGHTS, needed);
    }

    @Test
    void whoNamesTheNextMasterIsAnOperator() throws Exception {
        assertEquals(Right.OPERATE, of(Answer.of(RequestCode.ELECT_MASTER, "").with("designateElect", "true")));
        assertEquals(Right.BROKER, of(Answer.of(RequestCode.ELECT_MASTER, "").with("designateElect", "false")));
    }
}
