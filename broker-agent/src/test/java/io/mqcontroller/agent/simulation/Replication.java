package io.mqcontroller.agent.simulation;

import io.mqcontroller.agent.core.EpochHistory;
import io.mqcontroller.agent.core.SlaveProgress;
import io.mqcontroller.agent.core.ledger.Standing;
import io.mqcontroller.agent.log.NumberLog;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.SortedMap;
import java.util.TreeMap;

/** Simulates both ends of RocketMQ's replication: what a master sends to each slave, and what a slave takes in. */
final class Replication {
    private static final int BATCH = 50;
    /** A master that has nothing to send says within this under which epoch its next message will be. */
    private static final long IDLE_US = 5_000_000;
    /** A master that says nothing about its log is asked again. */
    private static final long ANSWER_WITHIN_US = 1_000_000;

    private final SimBroker broker;
    private final BrokerLog log;
    private final SortedMap<Long, Session> sessions = new TreeMap<>();
    private SimNetwork.Link upstream;
    private String upstreamAddress = "";
    private boolean aligned;
    private int handshakeEpoch;
    private int confirmed;
    private long question;

    /** A slave as its master sees it, over one connection. */
    private static final class Session {
        final SimBroker slave;
        final long slaveId;
        final boolean learner;
        final SimNetwork.Link link;
        int acked = -1;
        int sent = -1;
        boolean open = true;
        /** The epoch in which the connection began, or that it has named last. */
        EpochHistory.Start reached;
        /** Of old releases: the epoch that is sent from now on, whatever the master's is. */
        EpochHistory.Start lastEpoch;

        Session(SimBroker slave, long slaveId, boolean learner, SimNetwork.Link link) {
            this.slave = slave;
            this.slaveId = slaveId;
            this.learner = learner;
            this.link = link;
        }
    }

    Replication(SimBroker broker, BrokerLog log) {
        this.broker = broker;
        this.log = log;
    }

    // ---- the master's end

    /** Drops all slaves: they must connect again, and align their logs with what this broker's log is then. */
    void dropSlaves() {
        sessions.values().forEach(session -> {
            session.open = false;
            session.link.close(broker);
        });
        sessions.clear();
    }

    /** Resets a slave's connection, which this master notices even if it has nothing to send. */
    void reset(long slave) {
        Session session = sessions.get(slave);
        session.open = false;
        session.link.close(broker);
        broker.onSlaves();
    }

    private void onHello(SimNetwork.Link link, long slave, boolean learner, SimBroker from) {
        if (!broker.isMaster()) {
            link.close(broker);
            return;
        }
        Session session = new Session(from, slave, learner, link);
        Optional<QueueSync> queues = broker.simulation.quietTopic().isUsed()
                ? Optional.of(new QueueSync(from, broker, link))
                : Optional.empty();
        Session old = sessions.put(slave, session);
        if (old != null) {
            old.open = false;
            old.link.close(broker);
        }
        link.onOtherLost(() -> {
            session.open = false;
            broker.onSlaves();
        });
        List<EpochHistory.Start> epochs = log.epochs();
        int size = log.size();
        link.send(broker, () -> {
            from.replication().onEpochs(link, epochs, size, this);
            queues.ifPresent(QueueSync::begin);
        });
        broker.after(broker.chance.between(0, IDLE_US), () -> sendWhenIdle(session));
    }

    private void onAck(SimNetwork.Link link, int acked) {
        for (Session session : List.copyOf(sessions.values())) {
            if (session.link == link && session.open) {
                session.acked = Math.max(session.acked, acked);
                session.sent = Math.max(session.sent, acked == 0 ? log.begin() : acked);
                if (session.reached == null) {
                    session.reached = log.epochOf(session.sent);
                }
                if (broker.isMaster()) {
                    sendNew(session);
                    broker.onSlaveProgress(session.slaveId, session.acked);
                }
            }
        }
    }

    void sendNew() {
        sessions.values().forEach(this::sendNew);
    }

    private void sendNew(Session session) {
        int onItsWay = session.sent - Math.max(session.acked, log.begin());
        if (!session.open || session.sent < 0 || session.sent >= log.size() || onItsWay > BATCH) {
            return;
        }
        if (session.sent >= log.begin()) {
            send(session, log.from(session.sent, BATCH));
        }
    }

    private void sendWhenIdle(Session session) {
        if (session.open && broker.isMaster() && session.sent >= 0 && session.sent == log.size()) {
            send(session, List.of());
        }
    }

    private void send(Session session, List<Long> batch) {
        int from = session.sent;
        EpochHistory.Start writtenUnder = log.epochOf(from);
        if (writtenUnder == null) {
            return;
        }
        // The last batch of an epoch goes under the name of the next one, if more follows. That is of no consequence
        // for a slave
        // without an agent, which asks so late that a heartbeat has named the first epoch.
        int until = from + batch.size();
        boolean namesNext = session.slave.hasAgent() && until < log.size();
        EpochHistory.Start named = namesNext ? log.epochOf(until) : writtenUnder;
        if (!named.equals(writtenUnder) && session.reached != null && !session.reached.equals(writtenUnder)) {
            // A connection goes on by one epoch a batch, be that empty.
            send(session, List.of());
        }
        session.reached = named;
        EpochHistory.Start epoch = epochTold(session, named);
        // Without an agent that is as it is, and nothing is promised to a slave that has no agent either.
        int mistakenFor = broker.hasAgent() ? epoch.epoch() : writtenUnder.epoch();
        session.sent = until;
        int confirm = broker.confirmOffset();
        session.link.send(
                broker,
                () -> session.slave.replication().onTransfer(session.link, epoch, mistakenFor, from, batch, confirm));
    }

    private EpochHistory.Start epochTold(Session session, EpochHistory.Start writtenUnder) {
        if (!broker.simulation.plan().upgrade().oldRelease()) {
            return writtenUnder;
        }
        if (session.lastEpoch == null && writtenUnder.epoch() == log.lastEpoch()) {
            session.lastEpoch = writtenUnder;
        }
        return session.lastEpoch == null ? writtenUnder : session.lastEpoch;
    }

    /** The offset that each slave has confirmed, by its broker id. */
    Map<Long, Long> confirmations(boolean connectedOnly) {
        Map<Long, Long> confirmations = new TreeMap<>();
        for (Session session : sessions.values()) {
            if (session.open || !connectedOnly) {
                confirmations.put(session.slaveId, (long) session.acked);
            }
        }
        return confirmations;
    }

    List<SlaveProgress> progress() {
        return sessions.values().stream().map(this::progressOf).toList();
    }

    private SlaveProgress progressOf(Session session) {
        if (!session.open || !broker.hasAgent()) {
            return new SlaveProgress(session.slaveId, session.open, session.acked, session.learner, true, -1, 0);
        }
        Standing standing = broker.metadata().review(session.slaveId, session, session.learner);
        return new SlaveProgress(
                session.slaveId,
                standing.mayJoin(),
                session.acked,
                session.learner,
                standing.hasHandOver(),
                -1,
                standing.lagMs());
    }

    // ---- the slave's end

    int confirmed() {
        return Math.min(confirmed, log.size());
    }

    /** Whether this slave's log is a beginning of its master's log. */
    boolean isAligned() {
        return aligned;
    }

    int newestKnownEpoch() {
        return Math.max(handshakeEpoch, log.lastEpoch());
    }

    /** Whether this slave replicates over this connection. */
    boolean follows(SimNetwork.Link link) {
        return link == upstream && aligned && broker.isSlave();
    }

    void follow(String address) {
        upstreamAddress = address;
        stopFollowing();
        connect();
    }

    void stopFollowing() {
        aligned = false;
        question++;
        if (upstream != null) {
            upstream.close(broker);
            upstream = null;
        }
    }

    private void connect() {
        if (!broker.isSlave() || upstream != null) {
            return;
        }
        SimBroker master = broker.at(upstreamAddress);
        if (master == null) {
            reconnectLater();
        } else if (broker.hasAgent() && broker.simulation.mutant().comparesMessages()) {
            prepare(master);
        } else {
            dial(master);
        }
    }

    /** The agent makes the log agree with the master's before RocketMQ compares epochs. */
    private void prepare(SimBroker master) {
        long asked = ++question;
        SimNetwork network = broker.simulation.network();
        network.send(broker, master, () -> {
            NumberLog log = master.log().asSeen(master.isMaster());
            network.send(master, broker, () -> onMasterLog(asked, master, log));
        });
        broker.after(ANSWER_WITHIN_US, () -> {
            if (asked == question) {
                connect();
            }
        });
    }

    private void onMasterLog(long asked, SimBroker master, NumberLog masters) {
        boolean ofThisLife = broker.replication() == this;
        if (!ofThisLife || asked != question || !broker.isSlave() || upstream != null) {
            return;
        }
        question++;
        NumberLog known = broker.simulation.mutant().asKnown(masters);
        Optional<NumberLog.Aligned> plan = log.asSeen(false).alignedWith(known);
        if (plan.isEmpty()) {
            if (log.asSeen(false).needsOperator(known)) {
                broker.simulation.note(broker.name, "is emptied by an operator, for a master that began with nothing");
                log.wipe();
            } else if (masters.leads() && (log.isForeign() || broker.simulation.mayDiverge(broker.group()))) {
                broker.simulation.note(broker.name, "is rejected, and gets a new store from an operator");
                log.wipe();
            }
            reconnectLater();
            return;
        }
        if (!plan.get().known() && !saveFrom(plan.get().keep())) {
            reconnectLater();
            return;
        }
        cutTo(plan.get().keep());
        log.align(plan.get());
        dial(master);
    }

    /** Returns whether the log may be truncated there. */
    private boolean saveFrom(int keep) {
        return !broker.hasAgent()
                || log.saveFrom(keep)
                || broker.simulation.mutant().truncatesUnsaved();
    }

    private void cutTo(int keep) {
        int size = log.size();
        if (keep < size) {
            broker.simulation.count(Counter.TRUNCATED);
            broker.simulation.note(broker.name, "cuts its log from " + size + " to " + keep);
            broker.simulation.invariants().beforeCut(broker, keep);
            log.truncateTo(keep);
            broker.metadata().onTruncated();
            broker.simulation.invariants().onCut(broker, size);
        }
    }

    private void dial(SimBroker master) {
        broker.metadata().follow(master);
        long id = broker.brokerId();
        boolean learner = broker.isLearner();
        SimNetwork.Link[] own = new SimNetwork.Link[1];
        own[0] = broker.simulation
                .network()
                .dial(broker, master, link -> master.replication().onHello(link, id, learner, broker), () -> {
                    if (upstream == own[0]) {
                        upstream = null;
                        aligned = false;
                        reconnectLater();
                    }
                });
        upstream = own[0];
    }

    private void reconnectLater() {
        broker.after(broker.chance.between(50_000, 300_000), this::connect);
    }

    private void onEpochs(SimNetwork.Link link, List<EpochHistory.Start> epochs, int size, Replication master) {
        if (link != upstream || !broker.isSlave()) {
            return;
        }
        OptionalInt keep = log.agreesUntil(epochs, size);
        if (!broker.hasAgent() && keep.orElse(0) > log.size()) {
            // RocketMQ would ask for what follows an offset that it has not reached, and refuse it, again and again.
            broker.simulation.note(broker.name, "is stuck until an operator removes the epochs behind its log");
            log.forgetEpochsBehindTheEnd();
            keep = log.agreesUntil(epochs, size);
        }
        if (keep.isEmpty()) {
            broker.simulation.count(Counter.WIPED);
            broker.simulation.note(broker.name, "has no epoch in common: " + log.epochs() + " and " + epochs);
            log.wipe();
            keep = OptionalInt.of(0);
        }
        if (!saveFrom(keep.getAsInt())) {
            stopFollowing();
            reconnectLater();
            return;
        }
        cutTo(keep.getAsInt());
        if (broker.hasAgent() && broker.simulation.mutant().readsEpochsOfHandshake()) {
            log.beforeCopying(epochs);
        }
        aligned = true;
        handshakeEpoch = epochs.isEmpty() ? 0 : epochs.get(epochs.size() - 1).epoch();
        acknowledge(link, master, keep.getAsInt());
    }

    private void onTransfer(
            SimNetwork.Link link, EpochHistory.Start epoch, int writtenUnder, int from, List<Long> batch, int confirm) {
        if (!follows(link)) {
            return;
        }
        if (log.size() == 0) {
            log.beginAt(from);
        }
        if (from != log.size()) {
            throw new AssertionError(broker.name + " is at " + log.size() + " and is sent what begins at " + from);
        }
        log.learnEpoch(epoch);
        broker.checkEpochs(writtenUnder);
        log.append(batch);
        confirmed = Math.max(confirmed, confirm);
        acknowledge(link, broker.at(upstreamAddress).replication(), log.size());
    }

    private void acknowledge(SimNetwork.Link link, Replication master, int size) {
        link.send(broker, () -> master.onAck(link, size));
    }
}
