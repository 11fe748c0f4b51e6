package io.mqcontroller.agent.clients.requests;

import io.mqcontroller.agent.compat.RequestFields;
import org.apache.rocketmq.remoting.protocol.RemotingCommand;
import org.jspecify.annotations.NullMarked;

/** Reads the fields of a send's header, which has a long and a short form. */
@NullMarked
public enum SendField {
    GROUP("producerGroup", "a"),
    TOPIC("topic", "b"),
    BORN("bornTimestamp", "g"),
    PROPERTIES("properties", "i"),
    BATCH("batch", "m");

    private final String longName;
    private final String shortName;

    SendField(String longName, String shortName) {
        this.longName = longName;
        this.shortName = shortName;
    }

    /** Empty if it is absent. */
    public String in(RemotingCommand send) {
        String value = RequestFields.get(send, shortName);
        return value.isEmpty() ? RequestFields.get(send, longName) : value;
    }

    /** -1 unless it is a number. */
    public long numberIn(RemotingCommand send) {
        try {
            return Long.parseLong(in(send));
        } catch (NumberFormatException malformed) {
            return -1;
        }
    }
}
