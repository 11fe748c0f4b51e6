package io.mqcontroller.it.driver.application;

import io.mqcontroller.it.driver.read.ReadCommand;
import io.mqcontroller.it.driver.report.CommandReport;
import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.util.List;

/**
 * {@code application NAMESRV NAME BROKER_GROUP...}: runs the reference application until its input ends. Each line of the input is
 * an instruction, which is confirmed by {@code DONE instruction}.
 */
public final class ApplicationCommand {
    private static final String READ_TIMEOUT_MS = "120000";

    private ApplicationCommand() {}

    public static void run(String[] args) throws Exception {
        if (args.length < 3) {
            throw new IllegalArgumentException("usage: application NAMESRV NAME BROKER_GROUP...");
        }
        Target target = new Target(args[0], args[1]);
        new Provisioning(target).run(List.of(args).subList(2, args.length));
        Consumers consumers = new Consumers(target);
        consumers.start();
        Senders senders = new Senders(target);
        senders.start();

        BufferedReader input = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
        for (String line = input.readLine(); line != null; line = input.readLine()) {
            switch (line) {
                case "start-requests" -> {
                    consumers.startReplying();
                    senders.schedule(Kind.REQUEST);
                }
                case "stop-sending" -> senders.stop();
                case "pause-unretried" -> senders.pauseUnretried();
                case "resume-unretried" -> senders.resumeUnretried();
                case "leave" -> consumers.stopSecondOrderly();
                case "join" -> consumers.joinSecondOrderly();
                case "hold" -> consumers.hold();
                case "release" -> consumers.release();
                case "read" -> read(target, target.topic());
                case "read-ordered" -> read(target, target.orderedTopic());
                default ->
                    throw new IllegalArgumentException("unknown instruction \"" + line
                            + "\"; expected start-requests, stop-sending, pause-unretried, resume-unretried, leave,"
                            + " join, hold, release, read or read-ordered");
            }
            CommandReport.line("DONE " + line);
        }
    }

    private static void read(Target target, String topic) throws Exception {
        ReadCommand.run(new String[] {target.nameServer(), topic, READ_TIMEOUT_MS});
    }
}
