package io.mqcontroller.agent.runtime;

import io.mqcontroller.proto.controller.TruncationReport;
import io.mqcontroller.proto.controller.TruncationRequest;
import io.mqcontroller.proto.controller.TruncationResponse;
import java.util.List;
import java.util.function.Consumer;

/** Reports a replica's saved tails, and serves the requests for them that the leader relays. Any thread; no method blocks. */
public interface TruncationHandler {
    TruncationReport report();

    void handle(TruncationRequest request, Consumer<TruncationResponse> respond);

    /** Takes the ids of the tails that the leader knows not to be harmless. */
    void onLostTails(List<String> ids);
}
