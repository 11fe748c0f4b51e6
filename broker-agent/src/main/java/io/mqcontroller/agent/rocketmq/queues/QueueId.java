package io.mqcontroller.agent.rocketmq.queues;

import io.mqcontroller.agent.store.Deletion;
import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;
import org.apache.rocketmq.store.queue.ConsumeQueueInterface;

/** Names a consume queue. */
public record QueueId(String topic, int number) {
    static QueueId of(ConsumeQueueInterface queue) {
        return new QueueId(queue.getTopic(), queue.getQueueId());
    }

    Deletion.Subject subject() {
        return new Deletion.Subject(topic, number);
    }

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
