package io.mqcontroller.controller.decide;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.mqcontroller.controller.decide.Survivors.Member;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@NullMarked
class SurvivorsTest {

    /** Each member is a letter and its minimum: a Master, a Blocked master, a Slave, or an Unfit slave. */
    @ParameterizedTest
    @CsvSource({
        "'', false",
        "M1, true",
        "M2, false",
        "M2 U3, true",
        "B1 S1, false",
        "S2 S2, true",
        "S2 S3, false",
        "S2 U3, true",
        "U1 U1, false"
    })
    void theNextMasterNeedsItsOwnMinimum(String members, boolean acceptsWrites) {
        Survivors survivors = new Survivors(Stream.of(members.split(" "))
                .filter(member -> !member.isEmpty())
                .map(member -> new Member(member.matches("[MB]."), member.matches("[MS]."), member.charAt(1) - '0'))
                .toList());
        assertEquals(acceptsWrites, survivors.acceptsWrites());
    }
}
