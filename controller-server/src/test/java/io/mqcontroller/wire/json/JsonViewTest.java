package io.mqcontroller.wire.json;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.mqcontroller.proto.controller.GroupLifecycle;
import io.mqcontroller.proto.controller.GroupName;
import io.mqcontroller.proto.controller.LagSource;
import io.mqcontroller.proto.controller.Reason;
import io.mqcontroller.proto.controller.SlaveLag;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

@NullMarked
class JsonViewTest {

    @Test
    void everyFieldOfTheSchemaAppearsWithoutBeingListed() {
        SlaveLag lag = SlaveLag.newBuilder()
                .setBytes(0)
                .setSource(LagSource.NOT_CONNECTED)
                .build();
        assertEquals(
                "{bytes=0, ms=null, messages=null, aheadBytes=0, source=not_connected}",
                JsonView.of(lag).fields(lag).toString());

        Reason reason =
                Reason.newBuilder().putValues("b", "2").putValues("a", "1").build();
        assertEquals(
                "{code=, values={a=1, b=2}}", JsonView.of(reason).fields(reason).toString());
    }

    @Test
    void releasedNamesKeepThePositionsOfTheirFields() {
        JsonView<GroupLifecycle> view = JsonView.of(GroupLifecycle.getDefaultInstance())
                .group("name", GroupLifecycle::getGroup)
                .time("sinceWallMs", "since")
                .nullIfEmpty("by", "cluster", "name")
                .omit("phase");
        GroupLifecycle full = GroupLifecycle.newBuilder()
                .setGroup(GroupName.newBuilder().setCluster("C").setBrokerName("g"))
                .setSinceWallMs(1_000)
                .setBy("ann")
                .build();

        assertEquals(
                "{cluster=C, name=g, since=1970-01-01T00:00:01Z, by=ann}",
                view.fields(full).toString());
        assertEquals(
                "{cluster=null, name=null, since=null, by=null}",
                view.fields(GroupLifecycle.getDefaultInstance()).toString());
    }

    @Test
    void aNameThatTheSchemaLacksIsRejectedWhenTheViewIsSetUp() {
        JsonView<Reason> view = JsonView.of(Reason.getDefaultInstance());
        assertEquals(
                "no field value among [code, values]",
                assertThrows(NullPointerException.class, () -> view.omit("value"))
                        .getMessage());
    }
}
