package io.mqcontroller.agent.runtime;

import io.mqcontroller.proto.controller.TruncationReport;
import io.mqcontroller.proto.controller.TruncationRequest;
import io.mqcontroller.proto.controller.TruncationResponse;
import java.util.function.Consumer;

/** Reports a replica's saved tails, and serves the requests for them that the leader relays. Any thread; neither method blocks. */
public interface TruncationHandler {
    TruncationReport report();

    void handle(TruncationRequest request, Consumer<TruncationResponse> respond);
}
