package io.mqcontroller.controller.loop;

import io.mqcontroller.controller.decide.Quorum;
import io.mqcontroller.controller.replication.Consensus;
import io.mqcontroller.proto.release.Release;
import io.mqcontroller.raft.core.Bytes;
import io.mqcontroller.raft.core.Configuration;
import io.mqcontroller.raft.core.Entry;
import io.mqcontroller.raft.core.EntryKind;
import io.mqcontroller.raft.core.LogPosition;
import io.mqcontroller.raft.core.NodeId;
import io.mqcontroller.raft.core.ProposalId;
import io.mqcontroller.raft.core.RaftStatus;
import io.mqcontroller.raft.core.Rejection;
import io.mqcontroller.raft.node.ProposalResult;
import io.mqcontroller.raft.node.ReadResult;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Fake of Raft with its log in memory; it commits, stalls and refuses as the test wants. */
public final class FakeConsensus implements Consensus {
    private final NodeId self;
    final List<Entry> log = new ArrayList<>();
    final Deque<Proposal> proposals = new ArrayDeque<>();
    final Deque<Long> reads = new ArrayDeque<>();
    final List<Sent> sent = new ArrayList<>();
    final List<NodeId> transfers = new ArrayList<>();
    int proposalCount;
    int readCount;
    long term = 1;
    int commonFormat = Release.NEWEST_FORMAT;
    List<String> voters = List.of("n0", "n1", "n2");
    List<String> silent = List.of();
    Map<String, String> hosts = Map.of("n0", "10.1.0.1", "n1", "10.1.0.2", "n2", "10.1.0.3");

    Optional<RaftStatus> status = Optional.empty();

    record Proposal(long number, Bytes command) {}

    record Sent(NodeId to, Bytes payload) {}

    FakeConsensus(NodeId self) {
        this.self = self;
    }

    @Override
    public NodeId self() {
        return self;
    }

    @Override
    public void propose(long proposal, Bytes command) {
        proposalCount++;
        proposals.add(new Proposal(proposal, command));
    }

    @Override
    public void read(long read) {
        readCount++;
        reads.add(read);
    }

    @Override
    public List<Quorum.Voter> voters() {
        return Consensus.votersOf(
                Configuration.ofVoters(voters.stream().map(NodeId::new).toList()),
                voters.stream()
                        .filter(id -> !silent.contains(id))
                        .map(NodeId::new)
                        .toList(),
                id -> List.of(hosts.getOrDefault(id.value(), "")));
    }

    @Override
    public Optional<RaftStatus> status() {
        return status;
    }

    @Override
    public void transferLeadership(NodeId to) {
        transfers.add(to);
    }

    @Override
    public int commonFormat() {
        return commonFormat;
    }

    @Override
    public void sendApplication(NodeId to, Bytes payload) {
        sent.add(new Sent(to, payload));
    }

    /** Commits the oldest proposal, and returns the events for the controller. */
    List<ControllerEvent> commitNext() {
        Proposal proposal = proposals.poll();
        Entry entry = append(proposal.command());
        return List.of(
                new ControllerEvent.Committed(List.of(entry)),
                new ControllerEvent.ProposalSettled(proposal.number(), new ProposalResult.Done(entry.position())));
    }

    /** Commits the oldest proposal, but its result gets lost. */
    ControllerEvent.Committed commitNextSilently() {
        return new ControllerEvent.Committed(List.of(append(proposals.poll().command())));
    }

    ControllerEvent rejectNext(Rejection rejection) {
        return new ControllerEvent.ProposalSettled(
                proposals.poll().number(), new ProposalResult.NotDone(rejection, Optional.empty()));
    }

    ControllerEvent readNext(ReadResult result) {
        return new ControllerEvent.ReadSettled(reads.poll(), result);
    }

    public Entry append(Bytes command) {
        long chain = log.isEmpty() ? Entry.CHAIN_START : log.get(log.size() - 1).chain();
        Entry entry = Entry.create(
                chain, new LogPosition(term, log.size() + 1L), EntryKind.COMMAND, ProposalId.NONE, command);
        log.add(entry);
        return entry;
    }
}
