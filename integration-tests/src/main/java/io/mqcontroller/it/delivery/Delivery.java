package io.mqcontroller.it.delivery;

import java.util.List;

/**
 * Records that a consumer's handler processed a message, between two times of the wall clock.
 *
 * @param instance the member of the consumer group, from 1
 * @param queue the broker group and the queue id
 */
public record Delivery(long startMs, long endMs, ConsumerKind consumer, int instance, String key, String queue) {
    /** Returns the deliveries among the application's lines. */
    public static List<Delivery> parse(List<String> lines) {
        return lines.stream()
                .filter(line -> line.startsWith("DELIVERY "))
                .map(line -> line.split(" "))
                .map(field -> new Delivery(
                        Long.parseLong(field[1]),
                        Long.parseLong(field[2]),
                        ConsumerKind.valueOf(field[3]),
                        Integer.parseInt(field[4]),
                        field[5],
                        field[6]))
                .toList();
    }
}
