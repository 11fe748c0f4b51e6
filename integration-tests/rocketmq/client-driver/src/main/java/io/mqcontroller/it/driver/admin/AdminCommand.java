package io.mqcontroller.it.driver.admin;

import io.mqcontroller.it.driver.auth.Credentials;
import io.mqcontroller.it.driver.report.CommandReport;
import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import org.apache.rocketmq.tools.command.MQAdminStartup;

/** {@code admin}: {@code mqadmin} with the arguments of each line of the input, between tabs; {@code END} after each. */
public final class AdminCommand {
    private AdminCommand() {}

    public static void run() throws Exception {
        BufferedReader input = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
        for (String line = input.readLine(); line != null; line = input.readLine()) {
            MQAdminStartup.main0(line.split("\t"), Credentials.hook());
            System.err.flush();
            CommandReport.line("\nEND");
        }
    }
}
