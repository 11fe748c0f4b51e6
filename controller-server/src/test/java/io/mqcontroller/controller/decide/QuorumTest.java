package io.mqcontroller.controller.decide;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.mqcontroller.controller.state.Survival.Verdict;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@NullMarked
class QuorumTest {

    @ParameterizedTest
    @CsvSource({
        "10.0.0.1, 10.0.0.1, '', YES",
        "10.0.0.1, 10.0.0.2, 10.0.0.2, NO",
        "Node1 10.0.0.1, node1, '', YES",
        "node1 10.0.0.1, 10.0.0.1, '', YES",
        "node1 10.0.0.1, 10.0.0.2, '', NO",
        "10.0.0.1, node1, 10.0.0.1, YES",
        "10.0.0.1, node2, 10.0.0.2, NO",
        "10.0.0.1, node2, '', UNKNOWN",
        "10.0.0.1, node2, 127.0.0.1, UNKNOWN",
        "node1, node2, 10.0.0.2, UNKNOWN",
        "node1, 10.0.0.2, 10.0.0.2, UNKNOWN",
        "10.1.0.1, 10.0.0.1, 10.1.0.1, UNKNOWN",
        "0.0.0.0, 10.0.0.2, 10.0.0.2, UNKNOWN",
        "0.0.0.0, 0.0.0.0, '', UNKNOWN",
        "127.0.0.1, 127.0.0.1, 127.0.0.1, YES",
        "127.0.0.1, 127.0.0.2, '', UNKNOWN",
        "127.0.0.1, 10.0.0.2, '', UNKNOWN",
        "fd00:0:0:0:0:0:0:1, [FD00::01], '', YES",
        "fd00::1, [fd00::2], '', NO",
        "::1, [fd00::2], '', UNKNOWN",
        "::, [fd00::2], '', UNKNOWN",
        "10.0.0.1, [fd00::2], '', UNKNOWN"
    })
    void onlyAddressesProveWhereAControllerRuns(String controller, String broker, String source, Verdict same) {
        assertEquals(same, Machine.of(List.of(controller.split(" "))).isSameAs(Machine.ofBroker(broker, source)));
    }

    /** Debian resolves a machine's own name to 127.0.1.1, so a broker reaches the controller beside it from a loopback address. */
    @ParameterizedTest
    @ValueSource(strings = {"127.0.0.1", ""})
    void aControllerOnABrokersMachineShowsThatTheOthersAreElsewhere(String source) {
        List<Quorum.Voter> voters = IntStream.rangeClosed(1, 3)
                .mapToObj(i ->
                        new Quorum.Voter("n" + i, Machine.of(List.of("node" + i, "10.0.0." + i)), true, true, false))
                .toList();
        Quorum quorum = new Quorum(voters, new TreeMap<>());

        assertEquals(new Quorum.Hit(List.of("n1"), List.of()), quorum.on(Machine.ofBroker("node1", source)));
        assertEquals(
                new Quorum.Hit(List.of(), List.of("n1", "n2", "n3")), quorum.on(Machine.ofBroker("node4", source)));
    }

    /** Each voter is Incoming, Outgoing or Both. A minus marks it as silent, an x as hit, and a question mark as possibly hit. */
    @ParameterizedTest
    @CsvSource({
        "I, YES",
        "Ix, NO",
        "Ix I, NO",
        "Ix I I, YES",
        "Ix I- I, NO",
        "I-x I I, YES",
        "Ix I? I, UNKNOWN",
        "I? I I, YES",
        "Ix I- I I I, YES",
        "Bx B O I, YES",
        "Bx B O- I, NO",
        "Bx B O I-, NO",
        "B B O- I-, YES"
    })
    void bothSetsOfVotersNeedAMajority(String layout, Verdict expected) {
        List<Quorum.Voter> voters = new ArrayList<>();
        for (String voter : layout.split(" ", -1)) {
            voters.add(new Quorum.Voter(
                    voters.size() + voter,
                    Machine.of(List.of()),
                    !voter.contains("-"),
                    !voter.startsWith("O"),
                    !voter.startsWith("I")));
        }
        Quorum.Hit hit = new Quorum.Hit(marked(voters, "x"), marked(voters, "?"));
        assertEquals(expected, new Quorum(voters, new TreeMap<>()).without(hit).verdict());
    }

    private static List<String> marked(List<Quorum.Voter> voters, String mark) {
        return voters.stream()
                .map(Quorum.Voter::id)
                .filter(id -> id.contains(mark))
                .toList();
    }
}
