package io.mqcontroller.it.driver;

import io.mqcontroller.it.driver.admin.AdminCommand;
import io.mqcontroller.it.driver.admin.TopicCommand;
import io.mqcontroller.it.driver.application.ApplicationCommand;
import io.mqcontroller.it.driver.crowd.CrowdCommand;
import io.mqcontroller.it.driver.queue.QueueCommand;
import io.mqcontroller.it.driver.read.ConsumeCommand;
import io.mqcontroller.it.driver.read.ReadCommand;
import io.mqcontroller.it.driver.send.DirectCommand;
import io.mqcontroller.it.driver.send.FillCommand;
import io.mqcontroller.it.driver.send.PacedCommand;
import io.mqcontroller.it.driver.send.PressCommand;
import io.mqcontroller.it.driver.send.ProduceCommand;
import java.util.Arrays;

/**
 * Runs one client until its work is done or its standard input is closed. Standard output is the report, one line an
 * event, fields separated by a blank, times in milliseconds since 1970:
 *
 * <pre>
 * READY
 * SEND start end ok|unknown|refused key queue offset detail
 * RECV time key queue offset group
 * DELIVERY start end consumer instance key group/queue
 * MESSAGE queue offset key
 * ROUTE master
 * END count
 * </pre>
 */
public final class ClientDriver {
    private ClientDriver() {}

    /**
     * First argument: {@code topic}, {@code produce}, {@code produce-ordinarily}, {@code paced}, {@code crowd}, {@code press}, {@code direct},
     * {@code consume}, {@code read}, {@code fill}, {@code application}, {@code queue}, {@code admin}, {@code errands};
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
            case "produce" -> ProduceCommand.run(rest);
            case "produce-ordinarily" -> ProduceCommand.runOrdinarily(rest);
            case "paced" -> PacedCommand.run(rest);
            case "crowd" -> CrowdCommand.run(rest);
            case "press" -> PressCommand.run(rest);
            case "direct" -> DirectCommand.run(rest);
            case "consume" -> ConsumeCommand.run(rest);
            case "read" -> ReadCommand.run(rest);
            case "fill" -> FillCommand.run(rest);
            case "application" -> ApplicationCommand.run(rest);
            case "queue" -> QueueCommand.run(rest);
            case "admin" -> AdminCommand.run();
            case "errands" -> ErrandsCommand.run(ClientDriver::run);
            default ->
                throw new IllegalArgumentException(
                        "usage: topic|produce|produce-ordinarily|paced|crowd|press|direct|consume|read|fill|application|queue|admin|errands ...");
        }
    }
}
