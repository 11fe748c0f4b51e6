package io.mqcontroller.mqctl.upgrade;

import io.mqcontroller.mqctl.report.Units;
import io.mqcontroller.shared.text.Plural;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Checklist for moving one or two brokers of a group to controller mode: what has to be done before, and in which
 * order.
 */
public final class UpgradeCheck {
    /** From which on a broker deletes old files, and refuses writes, if its configuration says nothing else. */
    private static final double CLEANS_FROM = 0.75;

    private static final double REFUSES_FROM = 0.90;
    private static final int COMPARED_BYTES = 1 << 20;

    private final List<BrokerFacts> brokers;
    private final List<Finding> findings = new ArrayList<>();
    private Optional<BrokerFacts> first = Optional.empty();
    private long apartBytes = -1;

    /**
     * @param brokers one, or both of a pair
     * @throws IOException if logs that could be read a moment ago can't be compared
     */
    public UpgradeCheck(List<BrokerFacts> brokers, List<NewConfig> newConfigs, Set<String> acceptedSettings)
            throws IOException {
        this.brokers = List.copyOf(brokers);
        brokers.forEach(this::checkStore);
        if (newConfigs.isEmpty()) {
            brokers.forEach(broker -> findings.addAll(ConfigChecks.ofOld(broker)));
        }
        newConfigs.forEach(config -> findings.addAll(ConfigChecks.ofNew(config, brokers, acceptedSettings)));
        if (brokers.size() == 2) {
            checkPair(brokers.get(0), brokers.get(1));
        }
    }

    public List<Finding> findings() {
        return findings;
    }

    /** The worst of all. */
    public Finding.State state() {
        return findings.stream()
                .map(Finding::state)
                .max(Comparator.naturalOrder())
                .orElse(Finding.State.OK);
    }

    /** Who is to be started first; empty if it makes no difference, or is not known. */
    public Optional<String> startFirst() {
        return first.map(BrokerFacts::name);
    }

    /** How far the ends of both logs are apart; -1: not known. */
    public long apartBytes() {
        return apartBytes;
    }

    private void checkStore(BrokerFacts broker) {
        String name = broker.name();
        if (broker.dledger()) {
            findings.add(Finding.stop(
                    name,
                    "the store is in DLedger format, which controller mode cannot read: its messages would be missing",
                    "start a new group beside it, and move the applications with mqctl group add and"
                            + " mqctl group retire"));
            return;
        }
        findings.add(Finding.ok(
                name,
                "the commit log spans offsets " + broker.logStart() + " to " + broker.logEnd()
                        + (broker.controlled() ? "; the store has been used in controller mode before" : "")));
        if (broker.unclean()) {
            findings.add(Finding.toDo(
                    name,
                    (broker.commitLog().isEmpty()
                                    ? "the broker is running"
                                    : "the broker is running, or was not stopped gracefully")
                            + ": its commit log may still change",
                    "disable writes on both brokers (mqadmin updateBrokerConfig -k brokerPermission -v 4), wait"
                            + " until both commit logs end at the same offset, stop both brokers, and check again"));
        }
        checkDisk(broker);
    }

    private void checkDisk(BrokerFacts broker) {
        String free = broker.freeBytes() < 0 ? "" : ", " + Units.bytes(broker.freeBytes()) + " free";
        String used = "the disk is " + Math.round(broker.diskUsed() * 100) + " % full" + free;
        if (broker.diskUsed() < 0) {
            findings.add(
                    Finding.toDo(broker.name(), "the broker does not report its disk usage", "check the disk with df"));
        } else if (broker.diskUsed() >= REFUSES_FROM) {
            findings.add(
                    Finding.stop(broker.name(), used + ": a broker rejects writes at 90 % or more", "free disk space"));
        } else if (broker.diskUsed() >= CLEANS_FROM) {
            findings.add(Finding.toDo(
                    broker.name(),
                    used + ": at 75 % or more (diskMaxUsedSpaceRatio), a broker deletes the oldest messages",
                    "free disk space"));
        } else {
            findings.add(Finding.ok(broker.name(), used));
        }
    }

    private void checkPair(BrokerFacts one, BrokerFacts other) throws IOException {
        String both = one.name() + ", " + other.name();
        for (String key : List.of("brokerName", "brokerClusterName")) {
            if (!one.value(key).isEmpty()
                    && !other.value(key).isEmpty()
                    && !one.value(key).equals(other.value(key))) {
                findings.add(Finding.stop(
                        both,
                        "the brokers are not a pair: " + key + " is " + one.value(key) + " and " + other.value(key),
                        "give the master and the slave of the same group"));
                return;
            }
        }
        if (one.dledger() || other.dledger() || one.logEnd() < 0 || other.logEnd() < 0) {
            return;
        }
        compareLogs(both, one, other);
    }

    private void compareLogs(String both, BrokerFacts one, BrokerFacts other) throws IOException {
        BrokerFacts longer = one.logEnd() >= other.logEnd() ? one : other;
        BrokerFacts shorter = longer == one ? other : one;
        apartBytes = longer.logEnd() - shorter.logEnd();
        if (one.commitLog().isPresent()
                && other.commitLog().isPresent()
                && !one.commitLog().get().isLike(other.commitLog().get(), shorter.logEnd(), COMPARED_BYTES)) {
            findings.add(Finding.stop(
                    both,
                    "the commit logs diverge before offset " + shorter.logEnd() + ", where the shorter one ends",
                    "decide which broker's messages to keep, move the other broker's store aside, and start that"
                            + " broker with an empty store"));
            first = Optional.of(longer.isSlave() ? shorter : longer);
            return;
        }
        if (apartBytes == 0) {
            findings.add(Finding.ok(both, "both commit logs end at " + one.logEnd() + "; start either broker first"));
            return;
        }
        first = Optional.of(longer);
        findings.add(Finding.stop(
                both,
                "the commit log of " + longer.name() + " is longer by " + Plural.count(apartBytes, "byte") + " ("
                        + Units.bytes(apartBytes) + "): these messages would be lost if " + shorter.name()
                        + " were started first and became master",
                "restart both brokers as master and slave, without producers, until both commit logs end at the"
                        + " same offset; if that is not possible, start " + longer.name() + " first, and "
                        + shorter.name() + " when \"mqctl group list\" shows a master"));
    }

    /** What was found out of each broker. */
    public List<BrokerFacts> brokers() {
        return brokers;
    }
}
