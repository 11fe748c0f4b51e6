package io.mqcontroller.agent.rocketmq.queues;

import io.mqcontroller.agent.rocketmq.compat.AgentRequestAuthorization;
import io.mqcontroller.agent.rocketmq.peers.GroupIdentity;
import io.mqcontroller.agent.rocketmq.peers.Peer;
import io.mqcontroller.agent.rocketmq.peers.ReconnectPace;
import io.mqcontroller.agent.runtime.AgentRequest;
import io.mqcontroller.agent.runtime.Clock;
import java.io.DataInput;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.apache.rocketmq.remoting.protocol.RemotingCommand;

/** Requests the states and entries of a master's queues. Each call blocks. */
record MasterQueues(QueueHost host, String address, GroupIdentity group, long slaveId, ReconnectPace pace)
        implements RebuildPlan.Source {
    MasterQueues(QueueHost host, String address, GroupIdentity group, long slaveId) {
        this(host, address, group, slaveId, new ReconnectPace(Clock::monotonicMs));
    }

    /** Empty: the master does not replicate its queues. */
    Optional<QueueProtocol.States> states(QueueProtocol.StatesRequest request) throws Exception {
        RemotingCommand response = call(AgentRequest.QUEUE_STATES, request::write);
        return AgentRequestAuthorization.mayLackAgent(response.getCode())
                ? Optional.empty()
                : Optional.of(QueueProtocol.States.read(bodyOf(response)));
    }

    @Override
    public List<QueueEntry> entries(QueueId queue, long from) throws Exception {
        QueueProtocol.EntriesRequest request = new QueueProtocol.EntriesRequest(queue, from);
        return QueueProtocol.Entries.read(bodyOf(call(AgentRequest.QUEUE_ENTRIES, request::write)))
                .entries();
    }

    private RemotingCommand call(AgentRequest kind, QueueProtocol.Part body) throws Exception {
        RemotingCommand request = group.request(kind.code());
        request.setBody(QueueProtocol.encode(body));
        return pace.attempt(() -> host.call(address, request));
    }

    private DataInput bodyOf(RemotingCommand response) throws IOException {
        return QueueProtocol.decode(Peer.bodyOf(address, response));
    }
}
