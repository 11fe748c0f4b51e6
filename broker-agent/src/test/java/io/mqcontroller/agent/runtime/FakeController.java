package io.mqcontroller.agent.runtime;

import io.mqcontroller.proto.controller.AckRule;
import io.mqcontroller.proto.controller.ApplyBrokerIdReply;
import io.mqcontroller.proto.controller.CentralSettings;
import io.mqcontroller.proto.controller.ClientFrame;
import io.mqcontroller.proto.controller.ClusterReply;
import io.mqcontroller.proto.controller.ControllerMember;
import io.mqcontroller.proto.controller.ElectMasterReply;
import io.mqcontroller.proto.controller.GroupReply;
import io.mqcontroller.proto.controller.GroupView;
import io.mqcontroller.proto.controller.HeartbeatReply;
import io.mqcontroller.proto.controller.HeartbeatRequest;
import io.mqcontroller.proto.controller.LeaderHint;
import io.mqcontroller.proto.controller.NextBrokerIdReply;
import io.mqcontroller.proto.controller.RegisterRequest;
import io.mqcontroller.proto.controller.ReplicaView;
import io.mqcontroller.proto.controller.ServerFrame;
import io.mqcontroller.proto.controller.ServerHello;
import io.mqcontroller.proto.controller.Status;
import io.mqcontroller.proto.controller.StatusCode;
import io.mqcontroller.proto.frame.FrameFormat;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.awaitility.Awaitility;

/**
 * A controller of one group with one broker, over a real socket; it elects the broker that asks. Its answers can be
 * switched off.
 */
public final class FakeController implements AutoCloseable {
    private final ServerSocket server;
    private final Thread acceptor;
    private final List<Socket> connections = new CopyOnWriteArrayList<>();
    private final List<HeartbeatRequest> heartbeats = new CopyOnWriteArrayList<>();
    private volatile String version = "";
    private volatile boolean leads = true;
    private volatile boolean answers = true;
    private volatile boolean listsMembers = true;
    private volatile String leaderAddress;
    private volatile RegisterRequest registered = RegisterRequest.getDefaultInstance();
    private volatile long master;
    private volatile int masterEpoch;
    private final List<ClientFrame> requests = new CopyOnWriteArrayList<>();
    private volatile List<Long> syncStateSet = List.of();
    private volatile Optional<List<Long>> dispensable = Optional.empty();
    private volatile String secondAddress = "10.0.0.2:10911";
    private volatile Optional<CentralSettings> settings = Optional.empty();
    private volatile DataOutputStream newest;

    public FakeController() throws IOException {
        this("127.0.0.1", 0);
    }

    /** @param port 0: any */
    FakeController(String address, int port) throws IOException {
        server = new ServerSocket(port, 50, InetAddress.getByName(address));
        leaderAddress = address();
        acceptor = daemon(this::accept);
    }

    public String address() {
        return server.getInetAddress().getHostAddress() + ":" + port();
    }

    int port() {
        return server.getLocalPort();
    }

    /** Closes all connections: the agent has to connect again. */
    public void dropConnections() throws IOException {
        for (Socket connection : connections) {
            connection.close();
        }
    }

    List<HeartbeatRequest> heartbeats() {
        return heartbeats;
    }

    public int connectionsMade() {
        return connections.size();
    }

    /** Makes this controller follow another one from now on. */
    void follow(String otherAddress) {
        leads = false;
        leaderAddress = otherAddress;
    }

    /** It reads and says nothing, as if it was frozen; or it answers again. */
    void answer(boolean value) {
        answers = value;
    }

    /** Leaves the question for the controllers' addresses unanswered from now on. */
    void withholdMembers() {
        listsMembers = false;
    }

    /** Records this master, and who is in sync with it. */
    public void record(long newMaster, int newEpoch, List<Long> members) {
        master = newMaster;
        masterEpoch = newEpoch;
        syncStateSet = members;
    }

    /** Sets the address of replica 2. */
    public void locateSecond(String address) {
        secondAddress = address;
    }

    /** Until this is called, it responds as a leader without an assessment. */
    public void assess(List<Long> newDispensable) {
        dispensable = Optional.of(newDispensable);
    }

    /** Until this is called, it does not know the request for central settings. It sends them whatever revision the agent has. */
    public void hold(CentralSettings central) {
        settings = Optional.of(central);
    }

    /** All requests of this kind so far. */
    public List<ClientFrame> requests(ClientFrame.KindCase kind) {
        return requests.stream()
                .filter(request -> request.getKindCase() == kind)
                .toList();
    }

    /** Makes another replica master and pushes that. */
    void electOther(long id, int epoch) throws IOException {
        master = id;
        masterEpoch = epoch;
        DataOutputStream out = newest;
        synchronized (out) {
            out.write(FrameFormat.frame(
                    ServerFrame.newBuilder().setChanged(view()).build()));
        }
    }

    /** Ends the controller: it can't be reached any more. */
    void end() throws IOException {
        server.close();
        // The port accepts connections until the thread that waits on it has woken up.
        Awaitility.await()
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofMillis(1))
                .until(() -> !acceptor.isAlive());
        dropConnections();
    }

    @Override
    public void close() throws IOException {
        end();
    }

    private void accept() {
        try {
            while (true) {
                Socket connection = server.accept();
                connections.add(connection);
                daemon(() -> serve(connection));
            }
        } catch (IOException closed) {
            // The test is over.
        }
    }

    private void serve(Socket connection) {
        try (connection) {
            DataInputStream in = new DataInputStream(connection.getInputStream());
            DataOutputStream out = new DataOutputStream(connection.getOutputStream());
            FrameFormat.readPreface(in, FrameFormat.CLIENT_PREFACE);
            out.writeInt(FrameFormat.CLIENT_PREFACE);
            newest = out;
            while (true) {
                ClientFrame frame = ClientFrame.parseFrom(FrameFormat.read(in, FrameFormat.MAX_PAYLOAD_BYTES));
                if (answers && (listsMembers || !frame.hasCluster())) {
                    ServerFrame answer = answer(frame);
                    synchronized (out) {
                        out.write(FrameFormat.frame(answer));
                    }
                }
            }
        } catch (IOException closed) {
            // The agent is gone, or the test over.
        }
    }

    /** Sets the version that it names in its hello. */
    void run(String release) {
        version = release;
    }

    private synchronized ServerFrame answer(ClientFrame frame) {
        ServerFrame.Builder answer = ServerFrame.newBuilder()
                .setRequestId(frame.getRequestId())
                .setStatus(Status.newBuilder().setCode(StatusCode.OK))
                .setLeader(LeaderHint.newBuilder()
                        .setNodeId(leads ? address() : "other")
                        .setAddress(leaderAddress));
        if (frame.hasHello()) {
            return answer.setHello(ServerHello.newBuilder()
                            .setProtocolVersion(1)
                            .setNodeId(address())
                            .setSoftwareVersion(version))
                    .build();
        }
        if (!leads) {
            return answer.setStatus(Status.newBuilder().setCode(StatusCode.NOT_LEADER))
                    .build();
        }
        requests.add(frame);
        switch (frame.getKindCase()) {
            case NEXT_BROKER_ID ->
                answer.setNextBrokerId(NextBrokerIdReply.newBuilder().setBrokerId(1));
            case APPLY_BROKER_ID -> answer.setApplyBrokerId(ApplyBrokerIdReply.getDefaultInstance());
            case REGISTER -> {
                registered = frame.getRegister();
                answer.setGroup(GroupReply.newBuilder().setGroup(view()));
            }
            case ELECT_MASTER -> {
                master = frame.getElectMaster().getBrokerId();
                masterEpoch++;
                answer.setElectMaster(
                        ElectMasterReply.newBuilder().setGroup(view()).setChanged(true));
            }
            case HEARTBEAT -> {
                heartbeats.add(frame.getHeartbeat());
                boolean lease = master == frame.getHeartbeat().getBrokerId()
                        && masterEpoch == frame.getHeartbeat().getRoleEpoch()
                        && !frame.getHeartbeat().getResigns();
                answer.setHeartbeat(HeartbeatReply.newBuilder()
                        .setGroup(view())
                        .setLeaseMs(lease ? 500 : 0)
                        .setAckRule(AckRule.WEAKER));
            }
            case CENTRAL_SETTINGS ->
                settings.ifPresentOrElse(
                        held -> answer.getCentralSettingsBuilder().setSettings(held),
                        () -> answer.getStatusBuilder().setCode(StatusCode.UNSUPPORTED));
            case GROUP, BROKER_ENDED -> {
                GroupReply.Builder reply = GroupReply.newBuilder().setGroup(view());
                dispensable.ifPresent(ids -> reply.getRedundancyBuilder().addAllDispensable(ids));
                answer.setGroup(reply);
            }
            case CLUSTER ->
                answer.setCluster(ClusterReply.newBuilder()
                        .addMembers(ControllerMember.newBuilder().setAddress(leaderAddress)));
            default -> answer.setStatus(Status.newBuilder().setCode(StatusCode.UNSUPPORTED));
        }
        return answer.build();
    }

    private GroupView view() {
        GroupView.Builder view = GroupView.newBuilder()
                .setGroup(registered.getGroup())
                .setMaster(master)
                .setMasterEpoch(masterEpoch)
                .setSyncStateSetEpoch(masterEpoch)
                .addReplicas(ReplicaView.newBuilder()
                        .setBrokerId(1)
                        .setAddress(registered.getAddress())
                        .setHaAddress(registered.getHaAddress())
                        .setAlive(true)
                        .setAgent(true))
                .addReplicas(ReplicaView.newBuilder()
                        .setBrokerId(2)
                        .setAddress(secondAddress)
                        .setHaAddress("10.0.0.2:10912")
                        .setAlive(true)
                        .setAgent(true));
        if (!syncStateSet.isEmpty()) {
            view.addAllSyncStateSet(syncStateSet);
        } else if (master != 0) {
            view.addSyncStateSet(master);
        }
        return view.build();
    }

    private static Thread daemon(Runnable task) {
        Thread thread = new Thread(task, "fake-controller");
        thread.setDaemon(true);
        thread.start();
        return thread;
    }
}
