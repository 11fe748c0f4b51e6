package io.mqcontroller.it.grpc;

import java.util.List;
import org.jspecify.annotations.NullMarked;

/** Lists the values of a topic's {@code message.type} that the Java driver can use. */
@NullMarked
public enum TopicType {
    NORMAL,
    FIFO,
    LITE;

    /** The driver spreads its numbered messages over this many message groups or Lite topics. */
    public static final int SEQUENCES = 4;

    public List<String> consumers() {
        return this == NORMAL ? GrpcApplication.CONSUMERS : List.of("push");
    }
}
