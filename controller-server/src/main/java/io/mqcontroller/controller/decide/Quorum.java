package io.mqcontroller.controller.decide;

import io.mqcontroller.controller.state.Outlook;
import io.mqcontroller.controller.state.Survival.Obstacle;
import io.mqcontroller.controller.state.Survival.Verdict;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.NullMarked;

/**
 * Describes the voting controllers as their leader sees them, and decides whether a majority outlasts a failure.
 *
 * @param voters empty on a controller that does not lead
 * @param zones of the controllers, by id, where they are known
 */
@NullMarked
public record Quorum(List<Voter> voters, SortedMap<String, String> zones) {
    public static final Quorum NONE = new Quorum(List.of(), new TreeMap<>());

    public Quorum {
        voters = List.copyOf(voters);
        zones = Collections.unmodifiableSortedMap(new TreeMap<>(zones));
    }

    /**
     * Describes a voter. During a change of the members, both the incoming and the outgoing voters need a majority.
     *
     * @param available whether it responds to the leader, and stores its log
     */
    public record Voter(String id, Machine machine, boolean available, boolean incoming, boolean outgoing) {}

    /** Lists the ids of the voters that a failure hits, and of those that it may hit because their place is not known. */
    public record Hit(List<String> certainly, List<String> possibly) {
        public static final Hit NONE = new Hit(List.of(), List.of());
    }

    /** Whether the available voters that are not hit form a majority. */
    public Outlook without(Hit hit) {
        Predicate<Voter> left = voter -> voter.available() && !hit.certainly().contains(voter.id());
        if (!isMajority(left)) {
            return Outlook.of(Obstacle.NO_QUORUM);
        }
        return isMajority(left.and(voter -> !hit.possibly().contains(voter.id())))
                ? Outlook.YES
                : Outlook.of(Obstacle.CONTROLLER_HOST_UNKNOWN);
    }

    /** The worst answer among these failures. */
    public Outlook withoutAny(List<Hit> hits) {
        return hits.stream().map(this::without).reduce(Outlook.YES, Outlook::and);
    }

    private boolean isMajority(Predicate<Voter> left) {
        return margin(Voter::incoming, left) > 0
                && (voters.stream().noneMatch(Voter::outgoing) || margin(Voter::outgoing, left) > 0);
    }

    private int margin(Predicate<Voter> among, Predicate<Voter> left) {
        int margin = 0;
        for (Voter voter : voters) {
            if (among.test(voter)) {
                margin += left.test(voter) ? 1 : -1;
            }
        }
        return margin;
    }

    public Hit all() {
        return hit(_ -> Verdict.YES);
    }

    public Hit on(Machine machine) {
        Machine located = locate(machine);
        return hit(voter -> voter.machine().isSameAs(located));
    }

    /** A voter on the machine contributes its addresses, which may prove that the other voters are elsewhere. */
    Machine locate(Machine machine) {
        return voters.stream()
                .map(Voter::machine)
                .filter(known -> known.isSameAs(machine) == Verdict.YES)
                .reduce(machine, Machine::withHostsOf);
    }

    public Hit onMachineOf(Voter lost) {
        return hit(voter -> voter.equals(lost) ? Verdict.YES : voter.machine().isSameAs(lost.machine()));
    }

    public Hit in(String zone) {
        return hit(voter -> isIn(voter, zone));
    }

    /** The loss of each machine that has a voter. */
    public List<Hit> eachMachine() {
        return voters.stream().map(this::onMachineOf).toList();
    }

    /** The loss of each zone that has a voter. A voter is in some zone, even if that is not known. */
    public List<Hit> eachZone() {
        return voters.stream()
                .map(lost ->
                        hit(voter -> voter.equals(lost) ? Verdict.YES : isIn(voter, zones.getOrDefault(lost.id(), ""))))
                .toList();
    }

    private Verdict isIn(Voter voter, String zone) {
        String own = zones.get(voter.id());
        if (own == null) {
            return Verdict.UNKNOWN;
        }
        return own.equals(zone) ? Verdict.YES : Verdict.NO;
    }

    private Hit hit(Function<Voter, Verdict> isHit) {
        List<String> certainly = new ArrayList<>();
        List<String> possibly = new ArrayList<>();
        for (Voter voter : voters) {
            switch (isHit.apply(voter)) {
                case YES -> certainly.add(voter.id());
                case UNKNOWN -> possibly.add(voter.id());
                case NO -> {}
            }
        }
        return new Hit(certainly, possibly);
    }
}
