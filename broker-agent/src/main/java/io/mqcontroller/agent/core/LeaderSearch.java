package io.mqcontroller.agent.core;

import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Finds the leader of the controllers, and keeps the agent's only connection to it. A controller that does not lead
 * names the leader. If it knows none, or only a leader that does not answer, the agent stays connected for a while, for
 * the controller announces a new leader unasked. If a controller does not answer, the next address is tried at once,
 * with a pause after each round.
 */
final class LeaderSearch {
    private static final long MIN_PAUSE_MS = 50;
    private static final long MAX_PAUSE_MS = 500;

    /** How long a controller that did not answer is passed over: a frozen one costs a second each time. */
    private static final long SILENT_FOR_MS = 3_000;

    /**
     * After this time another controller that names it as the leader has heard from it since: it was cut off for a moment. Waiting longer
     * would cost the master its lease.
     */
    private static final long HINTS_COUNT_AFTER_MS = 1_500;

    /** How often the time for a greeting is doubled. A leader that others name, and that is still too late, counts as silent. */
    private static final int MORE_TIME = 3;

    /** For how long a leader that has stopped answering still gets heartbeats. */
    private static final long HEARTBEATS_IN_SILENCE_MS = 5_000;

    private static final String NO_ANSWER = "does not answer";
    private static final long NO_CONNECTION = 0;

    private final SharedState shared;
    private final LeaderLatency latency;
    private final DialOrder addresses = new DialOrder();

    /** The connection over which the leader has named the controllers last. */
    private long namedOver = NO_CONNECTION;

    private String address = "";
    private long connection;
    private long lastConnection;
    /**
     * To a leader that did not answer in time. It may only be slow, and would take the end of the connection for that of the broker.
     */
    private long leftOpen = NO_CONNECTION;

    private String leftAddress = "";
    /** When the oldest request was sent that the leader at {@link #leftAddress} has not answered. */
    private long leftUnansweredMs;

    private long dialedMs;
    private Standing standing = Standing.NONE;
    private long dueMs = Long.MAX_VALUE;
    private int dialsInRound;
    private long pauseMs = MIN_PAUSE_MS;
    private boolean stopped;

    /** Controllers that were lost or did not answer, and when that was. */
    private final SortedMap<String, Long> silentSinceMs = new TreeMap<>();

    /**
     * How often in a row each controller has greeted too late. One that has just started needs seconds for its first TLS connections
     * on a busy machine; who gave up each time would never get there, and its broker would count as dead.
     */
    private final SortedMap<String, Integer> lateGreetings = new TreeMap<>();

    /**
     * Greetings that were too late since the last one in time. When nobody is in time, this machine is slow, or far away: each round
     * of them doubles the time for all.
     */
    private int lateInARow;

    /** What became of the last try at each address, for people. */
    private final SortedMap<String, String> outcomes = new TreeMap<>();

    private enum Standing {
        NONE,
        DIALING,
        /** Connected to a controller that does not lead. */
        WAITING,
        WITH_LEADER
    }

    LeaderSearch(SharedState shared) {
        this.shared = shared;
        latency = new LeaderLatency(shared);
    }

    void start(List<String> seeds, ControllerList remembered) {
        addresses.setSeeds(seeds);
        addresses.setControllers(remembered);
        dueMs = shared.nowMs;
    }

    /** Takes the addresses of the configuration. If there are none, the last good list is kept. */
    void onAddresses(List<String> resolved) {
        if (resolved.isEmpty()) {
            return;
        }
        addresses.setSeeds(resolved);
        if (standing == Standing.NONE) {
            dueMs = Math.min(dueMs, shared.nowMs);
        }
    }

    /** Takes the controllers from a response over the present connection. They replace those that were known. */
    void onMembers(ControllerAnswer.Members named) {
        if (named.addresses().isEmpty()) {
            return;
        }
        ControllerList before = addresses.controllers();
        // A leader that removes itself no longer names the address at which it was reached.
        boolean direct = named.addresses().contains(address) || (namedOver == connection && before.direct());
        namedOver = connection;
        ControllerList now = new ControllerList(named.cluster(), named.addresses(), direct);
        if (!now.equals(before)) {
            addresses.setControllers(now);
        }
        if (!now.members().equals(before.members())) {
            shared.actions.note(
                    AgentAction.Note.Kind.CONTROLLER, "the controllers are " + String.join(", ", now.members()));
        }
    }

    ControllerList controllers() {
        return addresses.controllers();
    }

    boolean hasAddresses() {
        return addresses.size() > 0 && !stopped;
    }

    boolean isWithLeader() {
        return standing == Standing.WITH_LEADER;
    }

    boolean isCurrent(long number) {
        return standing != Standing.NONE && number == connection;
    }

    long connection() {
        return connection;
    }

    LeaderLatency latency() {
        return latency;
    }

    /** Whether no leader is known but the one that has just stopped answering. Its line may only have become slow. */
    boolean hasSilentLeader() {
        return leftOpen != NO_CONNECTION
                && !isWithLeader()
                && shared.nowMs - leftUnansweredMs < HEARTBEATS_IN_SILENCE_MS;
    }

    long silentConnection() {
        return leftOpen;
    }

    String controller() {
        return standing == Standing.WITH_LEADER ? address : "";
    }

    /** What became of the last try at each address: text for people; empty until one has failed. */
    SortedMap<String, String> outcomes() {
        return outcomes;
    }

    long dueMs() {
        return dueMs;
    }

    /** True: the leader is found. */
    boolean onGreeted(AgentEvent.Greeted greeted) {
        if (!isCurrent(greeted.connection()) || standing == Standing.WITH_LEADER) {
            return false;
        }
        silentSinceMs.remove(address);
        lateGreetings.remove(address);
        lateInARow = 0;
        boolean isNews = standing == Standing.WAITING;
        if (!isNews) {
            latency.onGreeted(dialedMs);
        }
        if (!greeted.leads()) {
            follow(greeted.leaderAddress(), isNews);
            return false;
        }
        settle();
        return true;
    }

    private void settle() {
        standing = Standing.WITH_LEADER;
        dueMs = Long.MAX_VALUE;
        addresses.onLeaderFound();
        outcomes.clear();
        dialsInRound = 0;
        pauseMs = MIN_PAUSE_MS;
        shared.actions.note(AgentAction.Note.Kind.CONTROLLER, "with the leader at " + address);
    }

    /**
     * Follows a controller's hint at the leader. In an answer the hint may be to a leader that is gone; what a
     * controller announces unasked is new.
     */
    private void follow(String leaderAddress, boolean isNews) {
        boolean isKnown = !leaderAddress.isEmpty() && !leaderAddress.equals(address);
        if (isKnown && (isNews || !isSilent(leaderAddress, HINTS_COUNT_AFTER_MS) || getsMoreTime(leaderAddress))) {
            moveTo(leaderAddress, address + " does not lead");
        } else if (!isNews) {
            outcomes.put(address, "knows of no leader");
            standing = Standing.WAITING;
            dialsInRound = 0;
            if (shared.unansweredProbes > 0) {
                // The leader was probably lost with the master. Handshakes with other controllers would only slow the
                // election down.
                pauseMs = MAX_PAUSE_MS;
            }
            pause();
        }
    }

    private boolean isSilent(String controller, long forMs) {
        Long sinceMs = silentSinceMs.get(controller);
        return sinceMs != null && shared.nowMs - sinceMs < forMs;
    }

    private boolean getsMoreTime(String leaderAddress) {
        int late = lateGreetings.getOrDefault(leaderAddress, 0);
        return late > 0 && late <= MORE_TIME;
    }

    private void pause() {
        dueMs = shared.nowMs + pauseMs;
        pauseMs = Math.min(MAX_PAUSE_MS, 2 * pauseMs);
    }

    /** Leaves this controller for the one that is said to lead, or for the next. */
    void moveTo(String leaderAddress, String why) {
        leave(why);
        if (leaderAddress.isEmpty() || leaderAddress.equals(address)) {
            dialNextOrPause();
        } else {
            dialOrPause(leaderAddress, lateGreetings.getOrDefault(leaderAddress, 0));
        }
    }

    void onLost(String why) {
        if (standing == Standing.WITH_LEADER) {
            shared.actions.note(AgentAction.Note.Kind.CONTROLLER, "lost " + address + ": " + why);
        }
        standing = Standing.NONE;
        outcomes.put(address, why.startsWith(address + ": ") ? why.substring(address.length() + 2) : why);
        silentSinceMs.put(address, shared.nowMs);
        lateGreetings.remove(address);
        dialNextOrPause();
    }

    /** Takes in the loss of a connection that is not the current one. */
    void onOtherLost(long number) {
        if (number == leftOpen) {
            hangUpLeft();
        }
    }

    /** The controller has not answered a request that was sent at this time. */
    void onSilent(long sentMs) {
        leftUnansweredMs = sentMs;
        outcomes.put(address, NO_ANSWER);
        silentSinceMs.put(address, shared.nowMs);
        sayLeaves("it " + NO_ANSWER);
        hangUpLeft();
        leftOpen = connection;
        leftAddress = address;
        standing = Standing.NONE;
        dialNextOrPause();
    }

    /** A leader has answered over the present connection, and so knows this broker by it. */
    void onAnswered() {
        hangUpLeft();
    }

    /**
     * Takes in an answer over a connection that was given up. If the leader was only slow, the agent returns to that connection:
     * a new one would take several round trips, in which the leader receives no heartbeat.
     *
     * @return whether the leader is found again
     */
    boolean onLateAnswer(AgentEvent.Answered answered) {
        if (answered.connection() != leftOpen) {
            return false;
        }
        silentSinceMs.remove(leftAddress);
        boolean deposed = answered.answer() instanceof ControllerAnswer.NotDone notDone
                && notDone.reason() == ControllerAnswer.Reason.NOT_LEADER;
        if (deposed || isWithLeader()) {
            return false;
        }
        leave(leftAddress + " answers again");
        connection = leftOpen;
        address = leftAddress;
        leftOpen = NO_CONNECTION;
        lateGreetings.remove(address);
        lateInARow = 0;
        latency.onRoundTrip(leftUnansweredMs);
        settle();
        return true;
    }

    private void hangUpLeft() {
        if (leftOpen != NO_CONNECTION) {
            shared.actions.add(new AgentAction.HangUp(leftOpen));
            leftOpen = NO_CONNECTION;
        }
    }

    void stop() {
        leave("the agent stops");
        hangUpLeft();
        dueMs = Long.MAX_VALUE;
        stopped = true;
    }

    private void leave(String why) {
        if (standing == Standing.WITH_LEADER) {
            sayLeaves(why);
        }
        if (standing != Standing.NONE) {
            shared.actions.add(new AgentAction.HangUp(connection));
        }
        standing = Standing.NONE;
    }

    private void sayLeaves(String why) {
        shared.actions.note(AgentAction.Note.Kind.CONTROLLER, "leaves " + address + ": " + why);
    }

    /** Dials when it is due, gives a dial up that takes too long. True if a connection was given up. */
    boolean advance() {
        if (shared.nowMs < dueMs) {
            return false;
        }
        if (standing == Standing.DIALING) {
            outcomes.put(address, NO_ANSWER);
            silentSinceMs.put(address, shared.nowMs);
            lateGreetings.merge(address, 1, Integer::sum);
            if (addresses.isReserve(address)) {
                addresses.pauseReserve(shared.nowMs);
            } else {
                lateInARow++;
            }
            moveTo("", "no greeting from " + address);
            return true;
        }
        if (standing == Standing.WAITING) {
            moveTo("", address + " knows of no leader");
            return false;
        }
        if (standing == Standing.NONE) {
            dialsInRound = 0;
            dialNext();
        }
        return false;
    }

    private void dialNextOrPause() {
        if (!hasAddresses()) {
            dueMs = Long.MAX_VALUE;
            return;
        }
        dialOrPause(nextAddress(), lateRounds());
    }

    private String nextAddress() {
        return addresses.next(shared.nowMs, candidate -> isSilent(candidate, SILENT_FOR_MS));
    }

    private void dialNext() {
        if (!hasAddresses()) {
            dueMs = Long.MAX_VALUE;
            return;
        }
        dial(nextAddress(), lateRounds());
    }

    private int lateRounds() {
        return lateInARow / addresses.preferredCount();
    }

    /** A round is as many dials as there are addresses, and one more for a hint. */
    private void dialOrPause(String target, int timesLate) {
        if (dialsInRound <= addresses.size()) {
            dial(target, timesLate);
            return;
        }
        pause();
    }

    private void dial(String target, int timesLate) {
        connection = ++lastConnection;
        dialedMs = shared.nowMs;
        dialsInRound++;
        address = target;
        standing = Standing.DIALING;
        dueMs = shared.nowMs + (AgentSettings.REQUEST_TIMEOUT_MS << Math.min(MORE_TIME, timesLate));
        shared.actions.add(new AgentAction.Dial(connection, target));
    }
}
