package io.mqcontroller.mqctl.group.scaling;

import static io.mqcontroller.mqctl.admin.MetadataFixture.metadata;
import static io.mqcontroller.mqctl.admin.MetadataFixture.topic;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.mqcontroller.mqctl.admin.BrokerMetadata;
import io.mqcontroller.mqctl.admin.Subscription;
import io.mqcontroller.mqctl.admin.Topic;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class AdditionPlanTest {
    private static final String ADDING = ",'topicSysFlag':" + (1 << 24);
    private static final String RETIRING = ",'topicSysFlag':" + (1 << 25);

    @Test
    void onlyTopicsThatProducersUseAreOpened() {
        BrokerMetadata source = metadata(
                "",
                "",
                topic("plain", 6, ""),
                topic("frozen", 4, ""),
                topic("leaving", 4, RETIRING),
                topic("%RETRY%g", 6, ""),
                topic("%DLQ%g", 6, ""),
                topic("TBW102", 7, ""),
                topic("cluster", 7, ""),
                topic("static", 6, ""),
                topic("keyed", 6, ""));
        AdditionPlan plan = AdditionPlan.of(metadata("", ""), List.of(source), Set.of("keyed"));

        assertEquals(List.of("%RETRY%g", "frozen", "leaving", "plain"), plan.created());
        assertEquals(
                List.of(true, false, false, false),
                plan.steps().stream().map(step -> step.topic().isWritable()).toList());
        assertEquals(
                List.of("leaving", "plain"),
                plan.opened().stream()
                        .filter(Topic::isWritable)
                        .map(Topic::name)
                        .toList());
        assertEquals(Set.of("static", "keyed"), plan.skipped().keySet());
    }

    @Test
    void aSecondRunKeepsOffsetsAndAnOperatorsPermissions() {
        BrokerMetadata source =
                metadata("'g':{}", "'t@g':{0:90},'t@deleted':{0:1}", topic("t", 6, ""), topic("u", 6, ""));
        AdditionPlan plan = AdditionPlan.of(
                metadata("'g':{}", "'t@g':{0:3}", topic("t", 4, ADDING), topic("u", 4, "")), List.of(source), Set.of());

        assertEquals(List.of(), plan.created());
        assertEquals(
                Map.of(new Subscription("t", "g"), List.of(1)),
                plan.steps().get(0).offsets());
        assertEquals(List.of("t"), plan.opened().stream().map(Topic::name).toList());
    }

    @Test
    void aGroupThatAHeartbeatCreatedGetsItsConfiguration() {
        BrokerMetadata source =
                metadata("'g':{'retryMaxTimes':3},'same':{'retryMaxTimes':16},'TOOLS_CONSUMER':{'a':1}", "");
        source.readBans().add(new Subscription("t", "g"));
        AdditionPlan plan = AdditionPlan.of(
                metadata("'g':{'retryMaxTimes':16},'same':{'retryMaxTimes':16,'newer':1}", ""),
                List.of(source),
                Set.of());

        assertEquals(Set.of("g"), plan.groups().keySet());
        assertEquals(List.of(new Subscription("t", "g")), plan.readBans());
    }
}
