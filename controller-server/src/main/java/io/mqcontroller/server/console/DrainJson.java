package io.mqcontroller.server.console;

import io.mqcontroller.controller.status.StateMessages;
import io.mqcontroller.proto.controller.DrainReply;
import io.mqcontroller.proto.controller.DrainedController;
import io.mqcontroller.proto.controller.DrainedReplica;
import io.mqcontroller.proto.controller.StopAnswer;
import io.mqcontroller.proto.controller.StopFinding;
import io.mqcontroller.wire.json.Fields;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Formats the leader's answers about drains for the page. */
@NullMarked
final class DrainJson {
    private static final int MAX_NAMED = 100;

    private DrainJson() {}

    static Map<String, @Nullable Object> of(DrainReply forecast) {
        return Fields.object(
                "stop", of(forecast.getStop()),
                "controllers",
                        forecast.getControllersList().stream()
                                .map(DrainedController::getId)
                                .toList(),
                "moving", moving(forecast),
                "staying", staying(forecast).count(),
                "stay", staying(forecast).limit(MAX_NAMED).map(DrainJson::stay).toList());
    }

    static long moving(DrainReply drain) {
        return drain.getReplicasList().stream()
                .filter(replica -> replica.getMaster() && replica.getHindrance().isEmpty())
                .count();
    }

    static Stream<DrainedReplica> staying(DrainReply drain) {
        return drain.getReplicasList().stream()
                .filter(replica ->
                        replica.getMaster() && !replica.getHindrance().isEmpty());
    }

    private static Map<String, @Nullable Object> stay(DrainedReplica master) {
        Map<String, @Nullable Object> fields = OverviewJson.name(StateMessages.keyOf(master.getGroup()));
        ConsoleMessage why = ConsoleMessage.ofRejection(master.getHindrance());
        fields.put(
                "why",
                (why == ConsoleMessage.REJECTED ? ConsoleMessage.NO_SUCCESSOR : why)
                        .fields(Map.of("detail", master.getHindrance())));
        return fields;
    }

    static Map<String, @Nullable Object> of(StopAnswer stop) {
        return Fields.object(
                "verdict", verdictOf(stop),
                "obstacles", of(stop.getObstaclesList()),
                "warnings", of(stop.getWarningsList()),
                "more", stop.getMoreObstacles() + stop.getMoreWarnings());
    }

    static String verdictOf(StopAnswer stop) {
        return stop.getVerdict().isEmpty() ? "unknown" : stop.getVerdict().toLowerCase(Locale.ROOT);
    }

    private static List<Map<String, @Nullable Object>> of(List<StopFinding> findings) {
        return findings.stream()
                .map(finding -> Fields.object(
                        "code", finding.getCode(),
                        "values", new TreeMap<>(finding.getValuesMap()),
                        "causes", finding.getCausesList(),
                        "text", finding.getText()))
                .toList();
    }
}
