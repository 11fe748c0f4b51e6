package io.mqcontroller.mqctl.config;

import io.mqcontroller.proto.controller.ClientFrame;
import io.mqcontroller.proto.controller.ConfigChangeRequest;
import io.mqcontroller.proto.controller.OperatorRequest;
import io.mqcontroller.wire.client.CallException;
import io.mqcontroller.wire.client.Controllers;
import io.mqcontroller.wire.client.Controllers.Answer;
import io.mqcontroller.wire.client.Endpoint;
import io.mqcontroller.wire.client.ExitCode;
import java.util.List;

/** A change of a key on several controllers: of none, unless all would take it. */
public record ConfigChange(String key, String value) {
    /** @throws CallException if one of them would not take it, or does not answer; then nothing was changed */
    public List<Answer> make(Controllers controllers, List<Endpoint> whom, boolean dryRun) throws CallException {
        List<Answer> answers = ask(controllers, whom, true);
        for (Answer answer : answers) {
            assertWouldTakeIt(answer);
        }
        return dryRun ? answers : ask(controllers, whom, false);
    }

    private List<Answer> ask(Controllers controllers, List<Endpoint> whom, boolean tryOnly) {
        return controllers.askEach(
                whom,
                () -> ClientFrame.newBuilder()
                        .setOperator(OperatorRequest.newBuilder()
                                .setConfigChange(ConfigChangeRequest.newBuilder()
                                        .setKey(key)
                                        .setValue(value)
                                        .setDryRun(tryOnly))));
    }

    private static void assertWouldTakeIt(Answer answer) throws CallException {
        if (!answer.isThere()) {
            throw new CallException(
                    ExitCode.UNAVAILABLE,
                    answer.endpoint() + " does not respond (" + answer.failure()
                            + "); nothing was changed. To skip it, use \"mqctl config set\" and list the other controllers with --only");
        }
        Controllers.checked(answer.frame(), answer.endpoint());
    }
}
