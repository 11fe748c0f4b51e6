package io.mqcontroller.agent.truncated;

import com.google.protobuf.ByteString;
import io.mqcontroller.agent.log.LogRecord;
import io.mqcontroller.proto.controller.TruncatedMessage;
import io.mqcontroller.proto.controller.TruncationAction;
import io.mqcontroller.proto.controller.TruncationRequest;
import io.mqcontroller.proto.controller.TruncationResponse;
import java.io.IOException;
import java.io.InputStream;
import java.util.Optional;
import java.util.function.IntToLongFunction;
import java.util.zip.InflaterInputStream;

/** Fills the responses to SHOW and EXPORT. A large body is split over several of them. */
record MessagePages(SupersededMessages superseded, IntToLongFunction delayMsOfLevel) {
    /** A page can exceed this by the properties of one message. */
    private static final int PAGE_BYTES = 256 << 10;

    private static final int MAX_INFLATED_BYTES = 16 << 20;
    private static final int COMPRESSED = 0x1;
    /** The proxy sets no type for the gzip bodies of gRPC clients. */
    private static final ByteString GZIP_MAGIC = ByteString.fromHex("1f8b");

    void fill(SavedTail tail, TruncationRequest request, TruncationResponse.Builder response) throws IOException {
        Selection selection = new Selection(tail, request);
        int bodyOffset = request.getBodyOffset();
        int room = PAGE_BYTES;
        while (room > 0) {
            LogRecord record = selection.next();
            if (record == null) {
                break;
            }
            TruncatedMessage.Builder message = describe(tail, record);
            if (request.getAction() == TruncationAction.TRUNCATION_ACTION_EXPORT) {
                addContent(record, message);
            }
            ByteString body = message.getBody();
            if (bodyOffset < 0 || bodyOffset > body.size()) {
                throw new IOException(
                        "the body of the message at offset " + record.offset() + " has only " + body.size() + " bytes");
            }
            int bodyEnd = Math.min(body.size(), bodyOffset + room);
            TruncatedMessage piece =
                    message.setBody(body.substring(bodyOffset, bodyEnd)).build();
            response.addMessages(piece);
            if (bodyEnd < body.size()) {
                response.setNextPosition(record.offset()).setNextBodyOffset(bodyEnd);
                return;
            }
            room -= piece.getSerializedSize();
            bodyOffset = 0;
        }
        selection.writePositionTo(response);
    }

    private TruncatedMessage.Builder describe(SavedTail tail, LogRecord record) throws IOException {
        String supersededKind = record.isHalf() ? "half-resolved" : "recalled";
        return TruncatedMessage.newBuilder()
                .setOffset(record.offset())
                .setTopic(record.topic())
                .setQueueId(record.queueId())
                .setMessageId(record.property("UNIQ_KEY"))
                .setKeys(record.property("KEYS"))
                .setTags(record.property("TAGS"))
                .setBornWallMs(record.bornWallMs())
                .setStoredWallMs(record.storedWallMs())
                .setKind(
                        superseded.contains(tail, record)
                                ? supersededKind
                                : record.kind().label())
                .setDeliverAtWallMs(record.dueWallMs(delayMsOfLevel))
                .setBodyBytes(record.body().remaining())
                .setResent(tail.journal().contains(record))
                .setFlag(record.flag())
                .setReconsumeTimes(record.reconsumeTimes());
    }

    private static void addContent(LogRecord record, TruncatedMessage.Builder message) {
        message.putAllProperties(record.properties()).setBody(ByteString.copyFrom(record.body()));
        if ((record.systemFlag() & COMPRESSED) != 0) {
            switch ((record.systemFlag() >> Byte.SIZE) & 0x7) {
                case 1 -> message.setBodyCompression("lz4");
                case 2 -> message.setBodyCompression("zstd");
                default ->
                    inflate(message.getBody())
                            .ifPresentOrElse(
                                    message::setBody,
                                    () -> message.setBodyCompression(
                                            message.getBody().startsWith(GZIP_MAGIC) ? "gzip" : "zlib"));
            }
        }
    }

    /** RocketMQ's own decompressors have no limit, so one producer's message could exhaust the broker's heap. */
    private static Optional<ByteString> inflate(ByteString body) {
        try (InputStream in = new InflaterInputStream(body.newInput())) {
            byte[] inflated = in.readNBytes(MAX_INFLATED_BYTES);
            return in.read() < 0 ? Optional.of(ByteString.copyFrom(inflated)) : Optional.empty();
        } catch (IOException notZlib) {
            return Optional.empty();
        }
    }
}
