package io.mqcontroller.it.history;

/**
 * Records that a consumer's handler processed a message, between two times of the wall clock.
 *
 * @param instance the member of the consumer group, from 1
 * @param queue the broker group, a slash and the queue id; from a gRPC client, the message's sequence
 * @param offset in that queue; -1 from a gRPC client
 */
public record Delivery(
        long startMs, long endMs, ConsumerKind consumer, int instance, String key, String queue, long offset) {
    static Delivery parse(String line) {
        String[] field = line.split(" ", -1);
        return new Delivery(
                Long.parseLong(field[1]),
                Long.parseLong(field[2]),
                ConsumerKind.valueOf(field[3]),
                Integer.parseInt(field[4]),
                field[5],
                field[6],
                Long.parseLong(field[7]));
    }

    public Receipt receipt() {
        return new Receipt(key, consumer);
    }

    String brokerGroup() {
        return queue.split("/", 2)[0];
    }
}
