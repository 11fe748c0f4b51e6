package io.mqcontroller.it.driver;

import io.mqcontroller.it.driver.admin.AdminCommand;
import io.mqcontroller.it.driver.admin.TopicCommand;
import io.mqcontroller.it.driver.application.ApplicationCommand;
import io.mqcontroller.it.driver.crowd.CrowdCommand;
import io.mqcontroller.it.driver.queue.QueueCommand;
import io.mqcontroller.it.driver.read.ConsumeCommand;
import io.mqcontroller.it.driver.read.PollCommand;
import io.mqcontroller.it.driver.read.ReadCommand;
import io.mqcontroller.it.driver.send.KindsCommand;
import io.mqcontroller.it.driver.send.SendCommand;
import java.util.Arrays;

/**
 * Runs one client until its work is done or its standard input is closed. Standard output is the report, one line an
 * event, fields separated by a blank, times in milliseconds since 1970:
 *
 * <pre>
 * READY
 * SEND start end ok|unknown|refused key queue offset detail
 * DELIVERY start end consumer instance key group/queue offset
 * MESSAGE queue offset key
 * RESULT round kind status|error
 * ROUTE master
 * END count
 * </pre>
 */
public final class ClientDriver {
    private ClientDriver() {}

    /**
     * First argument: {@code topic}, {@code send}, {@code kinds}, {@code crowd},
     * {@code consume}, {@code read}, {@code application}, {@code queue}, {@code admin}, {@code errands};
     * then its own.
     */
    public static void main(String[] args) {
        int exitCode = 0;
        try {
            run(args);
        } catch (Exception e) {
            e.printStackTrace();
            exitCode = 1;
        }
        // Apache's clients leave threads behind that would keep the process alive.
        System.exit(exitCode);
    }

    /** One command; returns when it is done. */
    static void run(String[] args) throws Exception {
        String[] rest = Arrays.copyOfRange(args, Math.min(1, args.length), args.length);
        switch (args.length == 0 ? "" : args[0]) {
            case "topic" -> TopicCommand.run(rest);
            case "send" -> SendCommand.run(rest);
            case "kinds" -> KindsCommand.run(rest);
            case "crowd" -> CrowdCommand.run(rest);
            case "poll" -> PollCommand.run(rest);

            case "consume" -> ConsumeCommand.run(rest);
            case "read" -> ReadCommand.run(rest);
            case "application" -> ApplicationCommand.run(rest);
            case "queue" -> QueueCommand.run(rest);
            case "admin" -> AdminCommand.run();
            case "errands" -> ErrandsCommand.run(ClientDriver::run);
            default ->
                throw new IllegalArgumentException(
                        "usage: topic|send|kinds|crowd|consume|read|application|queue|admin|errands ...");
        }
    }
}
