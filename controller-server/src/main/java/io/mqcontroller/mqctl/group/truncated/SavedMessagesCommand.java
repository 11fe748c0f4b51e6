package io.mqcontroller.mqctl.group.truncated;

import io.mqcontroller.mqctl.group.Loss;
import io.mqcontroller.mqctl.report.Report;
import io.mqcontroller.proto.controller.TruncatedMessage;
import io.mqcontroller.proto.controller.TruncationAction;
import io.mqcontroller.proto.controller.TruncationRequest;
import io.mqcontroller.wire.client.CallException;
import io.mqcontroller.wire.client.ExitCode;
import io.mqcontroller.wire.json.JsonView;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Option;

/** Base class of the commands that read saved messages. A loss that cannot be read fails the command, but not the other losses. */
abstract class SavedMessagesCommand extends LossCommand {

    private static final JsonView<TruncatedMessage> JSON = JsonView.of(TruncatedMessage.getDefaultInstance())
            .time("bornWallMs", "born")
            .time("storedWallMs", "stored")
            .time("deliverAtWallMs", "deliverAt")
            .rename("bodyBytes", "storedBodyBytes")
            .omit("body", "properties", "flag", "reconsumeTimes", "bodyCompression");

    @Option(
            names = "--topic",
            paramLabel = "TOPIC",
            split = ",",
            description = "Select only the messages of these topics.")
    private List<String> topics = List.of();

    @Override
    final ExitCode run(TruncationClient client, List<Loss> losses) throws CallException {
        List<String> unreadable =
                losses.stream().flatMap(loss -> loss.whyUnreadable().stream()).toList();
        List<Loss> readable =
                losses.stream().filter(loss -> loss.whyUnreadable().isEmpty()).toList();
        if (readable.isEmpty() && !unreadable.isEmpty()) {
            throw new CallException(ExitCode.PRECONDITION, String.join("; ", unreadable));
        }
        ExitCode code = read(client, readable);
        unreadable.forEach(why -> session().err().println("mqctl: left out: " + why));
        return unreadable.isEmpty() ? code : ExitCode.FAILED;
    }

    abstract ExitCode read(TruncationClient client, List<Loss> losses) throws CallException;

    final TruncationRequest.Builder request(TruncationAction action) {
        return TruncationRequest.newBuilder().setAction(action).addAllTopics(topics);
    }

    /** The fields of a message, apart from its content. */
    static Map<String, Object> fields(Loss loss, TruncatedMessage message) {
        Map<String, Object> fields = Report.object(
                "replica",
                loss.details().getBrokerId(),
                "truncation",
                loss.details().getId());
        fields.putAll(JSON.fields(message));
        return fields;
    }
}
