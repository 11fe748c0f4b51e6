package io.mqcontroller.agent.queues.follow;

import io.mqcontroller.agent.peers.GroupIdentity;
import io.mqcontroller.agent.peers.Peers;
import io.mqcontroller.agent.queues.QueueEntry;
import io.mqcontroller.agent.queues.QueueHost;
import io.mqcontroller.agent.queues.QueueId;
import io.mqcontroller.agent.queues.QueueProtocol;
import io.mqcontroller.agent.queues.RebuildPlan;
import io.mqcontroller.agent.runtime.AgentRequest;
import java.io.DataInput;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.apache.rocketmq.remoting.protocol.RemotingCommand;

/** Requests the states and entries of a master's queues. Each call blocks. An object stands for one time of following that master. */
final class MasterQueues implements RebuildPlan.Source {
    private final QueueHost host;
    private final String address;
    private final GroupIdentity group;
    private final long slaveId;

    MasterQueues(QueueHost host, String address, GroupIdentity group, long slaveId) {
        this.host = host;
        this.address = address;
        this.group = group;
        this.slaveId = slaveId;
    }

    QueueHost host() {
        return host;
    }

    String address() {
        return address;
    }

    long slaveId() {
        return slaveId;
    }

    /** Empty: the master does not replicate its queues. */
    Optional<QueueProtocol.States> states(QueueProtocol.StatesRequest request) throws Exception {
        RemotingCommand response = call(AgentRequest.QUEUE_STATES, request::write);
        return Peers.lacksSupport(response)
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
        return host.call(address, request);
    }

    private DataInput bodyOf(RemotingCommand response) throws IOException {
        return QueueProtocol.decode(Peers.bodyOf(address, response));
    }
}
