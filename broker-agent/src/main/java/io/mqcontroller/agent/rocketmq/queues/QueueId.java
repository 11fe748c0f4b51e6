package io.mqcontroller.agent.rocketmq.queues;

import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;

/** Names a consume queue. */
public record QueueId(String topic, int number) {
    static QueueId read(DataInput in) throws IOException {
        return new QueueId(in.readUTF(), in.readInt());
    }

    void write(DataOutput out) throws IOException {
        out.writeUTF(topic);
        out.writeInt(number);
    }

    @Override
    public String toString() {
        return "queue " + number + " of topic " + topic;
    }
}
