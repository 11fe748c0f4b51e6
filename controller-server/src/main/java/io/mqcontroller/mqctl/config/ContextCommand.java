package io.mqcontroller.mqctl.config;

import io.mqcontroller.mqctl.client.CommandGroup;
import io.mqcontroller.mqctl.client.Contexts;
import io.mqcontroller.mqctl.client.Session;
import io.mqcontroller.mqctl.client.SessionCommand;
import io.mqcontroller.mqctl.report.Report;
import io.mqcontroller.mqctl.report.Table;
import io.mqcontroller.wire.client.CallException;
import io.mqcontroller.wire.client.Endpoint;
import io.mqcontroller.wire.client.ExitCode;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code mqctl context}: names for clusters. */
@Command(
        name = "context",
        subcommands = {
            ContextCommand.Add.class,
            ContextCommand.Use.class,
            ContextCommand.ListAll.class,
            ContextCommand.Remove.class
        },
        description = "Manages contexts: named clusters with their endpoints and authentication options.")
public final class ContextCommand extends CommandGroup {
    private static int done(Session session, Contexts contexts, String what) throws CallException {
        contexts.write();
        String current = contexts.current().orElse(null);
        session.print(new Report("ContextChange")
                .field("file", session.contextsFile().toString())
                .field("current", current)
                .line(what + (current == null ? "No context is current." : "The current context is " + current + ".")));
        return ExitCode.OK.number();
    }

    @Command(
            name = "add",
            description = {
                "Saves --endpoints as a context. The first context becomes the current context.",
                "Also saves --tls, --ca, --cert, --key, --user and --secret-file, but never a secret."
            })
    static final class Add extends SessionCommand {

        @Parameters(paramLabel = "NAME", description = "The name of the context.")
        private String name;

        @Override
        public Integer call() throws CallException {
            String endpoints = session().endpointsOption();
            if (Endpoint.parseAll(endpoints).isEmpty()) {
                throw new CallException(
                        ExitCode.USAGE, "the context \"" + name + "\" needs endpoints; give --endpoints HOST:PORT,...");
            }
            return done(
                    session(),
                    session().contexts().with(name, endpoints, session().loginOptions()),
                    "Saved the context " + name + ". ");
        }
    }

    @Command(name = "use", description = "Sets the current context, which commands use by default.")
    static final class Use extends SessionCommand {

        @Parameters(paramLabel = "NAME", description = "The name of the context.")
        private String name;

        @Override
        public Integer call() throws CallException {
            return done(session(), session().contexts().using(name), "");
        }
    }

    @Command(name = "remove", description = "Removes a context.")
    static final class Remove extends SessionCommand {

        @Parameters(paramLabel = "NAME", description = "The name of the context.")
        private String name;

        @Override
        public Integer call() throws CallException {
            return done(session(), session().contexts().without(name), "Removed the context " + name + ". ");
        }
    }

    @Command(name = "list", description = "Lists the contexts, and marks the current context.")
    static final class ListAll extends SessionCommand {

        @Override
        public Integer call() throws CallException {
            Contexts contexts = session().contexts();
            Table table = new Table("CURRENT", "NAME", "ENDPOINTS");
            List<Object> all = new ArrayList<>();
            for (Map.Entry<String, String> context : contexts.all().entrySet()) {
                boolean current =
                        contexts.current().filter(context.getKey()::equals).isPresent();
                table.row(current ? "*" : "-", context.getKey(), context.getValue());
                all.add(Report.object(
                        "name",
                        context.getKey(),
                        "endpoints",
                        context.getValue(),
                        "current",
                        current,
                        "options",
                        contexts.loginOf(context.getKey())));
            }
            session()
                    .print(new Report("Contexts")
                            .field("file", session().contextsFile().toString())
                            .field("contexts", all)
                            .table(table));
            return ExitCode.OK.number();
        }
    }
}
