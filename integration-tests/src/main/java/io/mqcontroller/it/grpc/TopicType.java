package io.mqcontroller.it.grpc;

import io.mqcontroller.it.history.ConsumerKind;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/** Lists the values of a topic's {@code message.type} that the Java driver can use. */
@NullMarked
public enum TopicType {
    NORMAL,
    FIFO,
    LITE;

    public List<ConsumerKind> consumers() {
        return this == NORMAL ? List.of(ConsumerKind.SIMPLE, ConsumerKind.PUSH) : List.of(ConsumerKind.ORDERLY);
    }
}
