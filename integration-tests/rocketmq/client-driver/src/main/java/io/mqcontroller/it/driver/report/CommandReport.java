package io.mqcontroller.it.driver.report;

import java.io.IOException;
import org.apache.rocketmq.common.message.MessageExt;

/** Writes the report of a command, and waits for the end of its input. */
public final class CommandReport {
    private CommandReport() {}

    /** Writes one line, flushed as a whole so that a reader of the file never sees half of it. */
    public static void line(String line) {
        synchronized (System.out) {
            System.out.print(line + "\n");
            System.out.flush();
        }
    }

    /** Reports the end of a send. The outcome is the line from its fourth word on. */
    public static void send(long startMs, String outcome) {
        line("SEND " + startMs + " " + System.currentTimeMillis() + " " + outcome);
    }

    /** Reports that a member of a consumer group has processed a message. */
    public static void delivery(String consumer, int instance, long startMs, MessageExt message) {
        line("DELIVERY " + startMs + " " + System.currentTimeMillis() + " " + consumer + " " + instance + " "
                + message.getKeys() + " " + message.getBrokerName() + "/" + message.getQueueId() + " "
                + message.getQueueOffset());
    }

    /** Blocks until the process that started this one closes its standard input. */
    public static void awaitEndOfInput() throws IOException {
        while (System.in.read() >= 0) {
            // What is written there means nothing.
        }
    }
}
