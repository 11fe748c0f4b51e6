package io.mqcontroller.it.scenario.lifecycles;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

@NullMarked
class GroupStatusTest {
    @Test
    void theStatusNamesTheMasterAndTheElectableSlaves() {
        DescribedGroup status = DescribedGroup.parse("""
                {"group": {"state": "degraded", "master": 2, "replicas": [
                  {"id": 1, "address": "a:1", "notElectable": null},
                  {"id": 2, "address": "a:2", "notElectable": null},
                  {"id": 3, "address": "a:3", "notElectable": "unfit"}]}}
                """);
        assertEquals(new DescribedGroup(false, Optional.of("a:2"), List.of("a:1"), status.text()), status);
    }

    @Test
    void anElectableSlaveMustBeCorrectOnlyWhileTheGroupIsOk() {
        assertEquals(List.of("s"), new DescribedGroup(true, Optional.of("m"), List.of("s"), "").promisedSlaves());
        assertEquals(List.of(), new DescribedGroup(false, Optional.of("m"), List.of("s"), "").promisedSlaves());
    }
}
