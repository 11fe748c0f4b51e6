package io.mqcontroller.mqctl.group.replicas;

import io.mqcontroller.mqctl.client.SessionCommand;
import io.mqcontroller.mqctl.group.Groups;
import io.mqcontroller.mqctl.report.Problems;
import io.mqcontroller.mqctl.report.Report;
import io.mqcontroller.proto.controller.AdmitHostRequest;
import io.mqcontroller.proto.controller.ClientFrame;
import io.mqcontroller.proto.controller.GroupName;
import io.mqcontroller.proto.controller.OperatorRequest;
import io.mqcontroller.wire.client.CallException;
import io.mqcontroller.wire.client.Controllers;
import io.mqcontroller.wire.client.ExitCode;
import io.mqcontroller.wire.json.JsonView;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code mqctl group admit}: lets the brokers of a host join a group. */
@NullMarked
@Command(
        name = "admit",
        description = {
            "Lets a host add a replica to a group, or take over a replica that has moved there.",
            "\"mqctl status\" lists the hosts that wait. A broker that is not running yet must connect within a day."
        })
public final class AdmitCommand extends SessionCommand {

    @Parameters(index = "0", paramLabel = "GROUP", description = Groups.PARAMETER)
    private String name = "";

    @Parameters(
            index = "1",
            paramLabel = "HOST",
            description = "The IP address from which the broker connects, or a name that this machine resolves to it.")
    private String host = "";

    @Override
    public Integer call() throws CallException {
        List<String> addresses = addresses();
        Controllers controllers = session().controllers();
        GroupName group = Groups.named(controllers, name).getGroup();
        long untilWallMs = 0;
        for (String address : addresses) {
            AdmitHostRequest request = AdmitHostRequest.newBuilder()
                    .setGroup(group)
                    .setHost(address)
                    .build();
            untilWallMs = controllers
                    .askLeader(
                            true,
                            () -> ClientFrame.newBuilder()
                                    .setOperator(OperatorRequest.newBuilder().setAdmitHost(request)))
                    .getOperator()
                    .getAdmitHost()
                    .getUntilWallMs();
        }
        session()
                .print(new Report("Admission")
                        .field("group", Groups.name(group))
                        .field("hosts", addresses)
                        .field("until", JsonView.time(untilWallMs))
                        .line("admitted: " + String.join(", ", addresses) + " to " + Groups.name(group))
                        .line("A waiting broker joins within seconds. Any other must connect before "
                                + Problems.since(untilWallMs) + "."));
        return ExitCode.OK.number();
    }

    private List<String> addresses() throws CallException {
        // The JDK takes an empty name for this machine, and 10.1 for 10.0.0.1.
        if (host.matches("[0-9.]*") && !host.matches("[0-9]+(\\.[0-9]+){3}")) {
            throw noHost();
        }
        try {
            return Arrays.stream(InetAddress.getAllByName(host))
                    .map(InetAddress::getHostAddress)
                    .distinct()
                    .toList();
        } catch (UnknownHostException e) {
            throw noHost();
        }
    }

    private CallException noHost() {
        return new CallException(
                ExitCode.USAGE,
                "\"" + host
                        + "\" is neither an IP address nor a known name; give the address that \"mqctl status\" shows,"
                        + " without a port, or put a range into trustedHosts");
    }
}
