package io.mqcontroller.agent.queues;

import io.mqcontroller.agent.store.Deletion;
import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;
import org.apache.rocketmq.store.queue.ConsumeQueueInterface;

/** Names a consume queue. */
public record QueueId(String topic, int number) {
    public static QueueId of(ConsumeQueueInterface queue) {
        return new QueueId(queue.getTopic(), queue.getQueueId());
    }

    public Deletion.Subject subject() {
        return new Deletion.Subject(topic, number);
    }

    public static QueueId read(DataInput in) throws IOException {
        return new QueueId(in.readUTF(), in.readInt());
    }

    public void write(DataOutput out) throws IOException {
        out.writeUTF(topic);
        out.writeInt(number);
    }

    @Override
    public String toString() {
        return "queue " + number + " of topic " + topic;
    }
}
