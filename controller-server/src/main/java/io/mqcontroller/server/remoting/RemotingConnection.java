package io.mqcontroller.server.remoting;

import io.mqcontroller.controller.api.ConnectionId;
import io.mqcontroller.controller.state.GroupKey;
import io.mqcontroller.controller.state.Limits;
import io.mqcontroller.server.access.AccessControl;
import io.mqcontroller.server.access.Caller;
import io.mqcontroller.server.access.ConnectionOrigin;
import io.mqcontroller.server.access.ReplicaClaim;
import io.mqcontroller.server.access.Right;
import io.mqcontroller.server.port.ClientText;
import io.mqcontroller.server.port.FrameHandler;
import io.mqcontroller.server.port.ServedConnection;
import io.mqcontroller.shared.net.GroupLimit;
import io.mqcontroller.wire.CloseReason;
import io.mqcontroller.wire.remoting.Answer;
import io.mqcontroller.wire.remoting.Field;
import io.mqcontroller.wire.remoting.FrameReader;
import io.mqcontroller.wire.remoting.FrameWriter;
import io.mqcontroller.wire.remoting.IncomingFrame;
import io.mqcontroller.wire.remoting.ResponseCode;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Serves the requests of one RocketMQ connection, of a broker or of {@code mqadmin}, and writes their answers. */
final class RemotingConnection implements FrameHandler<IncomingFrame> {
    private static final Logger LOG = LoggerFactory.getLogger(RemotingConnection.class);
    /** With its header it fits into the longest frame that RocketMQ's clients read. */
    private static final int LONGEST_BODY_BYTES = FrameReader.MAX_FRAME_BYTES - (64 << 10);

    /** What the name of a group takes in a request for many, about; its part of the answer is many times as long. */
    private static final int NAME_BYTES = 8;

    private final RequestCodeRouter router;
    private final RemotingSettings settings;
    private final RemotingObserver observer;
    private final Requests requests;
    private final AccessControl access;
    private final Caller ofConnection;
    private final CallerOfRequest callers;
    private final ConnectionOrigin origin;
    private final BrokerRoutes routes;
    /** Of the request that is being served. */
    private Caller caller;
    /** Under which a broker last said that it listens. */
    private String brokerAddress = "";

    private final UnansweredRequests owed = new UnansweredRequests();
    private ServedConnection<IncomingFrame> connection;

    /** @param ofConnection who has connected, as far as that tells */
    RemotingConnection(
            ConnectionId id,
            Caller ofConnection,
            AccessControl access,
            BrokerRoutes routes,
            RequestCodeRouter router,
            RemotingSettings settings,
            RemotingObserver observer) {
        this.ofConnection = ofConnection;
        this.access = access;
        this.routes = routes;
        callers = new CallerOfRequest(access, ofConnection);
        origin = new ConnectionOrigin(access, ofConnection, "");
        caller = ofConnection;
        this.router = router;
        this.settings = settings;
        this.observer = observer;
        requests = new Requests(id, ofConnection.group().flatMap(GroupLimit::cluster));
    }

    @Override
    public void onOpened(ServedConnection<IncomingFrame> opened) {
        connection = opened;
    }

    /** Responses are ignored: the controller asks nothing on these connections. */
    @Override
    public boolean serve(IncomingFrame frame) {
        if (frame.isResponse()) {
            return false;
        }
        boolean valid = router.serve(frame, this);
        if (valid) {
            noteRoute(frame);
        }
        return valid;
    }

    @Override
    public long throttleMs(IncomingFrame frame) {
        return callers.throttleMs(frame);
    }

    private void noteRoute(IncomingFrame frame) {
        String address = CallerOfRequest.addressOf(frame);
        if (address.isEmpty() || address.equals(brokerAddress)) {
            return;
        }
        // A heartbeat gets no answer, so the recorded hosts must tell whether the controller takes it.
        ReplicaClaim claim = CallerOfRequest.claimOf(frame);
        if (access.believes(origin.of(caller), claim)) {
            brokerAddress = address;
            routes.came(new GroupKey(claim.cluster(), claim.brokerName()), address, ofConnection.encrypted());
            access.plain().came(ofConnection, "broker at " + printable(address));
        }
    }

    /** Why a request is refused for want of a right; empty if it is served. */
    Optional<String> refusal(IncomingFrame frame) {
        caller = ofConnection;
        if (access.isFree(frame.code())) {
            requests.setOrigin(origin.unchecked());
            return Optional.empty();
        }
        Right needed = RequestRights.of(frame);
        caller = callers.of(frame, needed);
        requests.setOrigin(origin.of(caller));
        return access.refusal(
                caller,
                needed,
                () -> "request " + frame.code(),
                () -> speaker(frame),
                () -> CallerOfRequest.claimOf(frame));
    }

    /** The broker that a request names, and where it comes from. */
    private String speaker(IncomingFrame frame) {
        return frame.has(Field.BROKER_NAME) && !frame.isUnreadable(Field.BROKER_NAME)
                ? "broker " + printable(frame.text(Field.BROKER_NAME)) + " at " + caller
                : "";
    }

    private static String printable(String name) {
        return ClientText.cut(name, Limits.MAX_TEXT_LENGTH / 2);
    }

    @Override
    public CloseReason reasonWithoutRequest() {
        return CloseReason.NO_FIRST_REQUEST;
    }

    @Override
    public void onClosed() {
        access.plain().gone(ofConnection);
        boolean givenUp = owed.isLate(System.nanoTime(), settings.lateAnswerMs());
        router.connectionClosed(requests.connection(), givenUp);
    }

    Requests requests() {
        return requests;
    }

    /** Time after which an answer is late: the other side hangs up soon after. */
    long lateAnswerMs() {
        return settings.lateAnswerMs();
    }

    /** Who sent the request that is being served, for the history. */
    String by() {
        return caller.toString();
    }

    /** Notes that a request waits for its answer. */
    PendingRequest begin(IncomingFrame frame) {
        int weight = weightOf(frame);
        connection.beginRequest(weight);
        PendingRequest pending = new PendingRequest(this, frame, weight, System.nanoTime());
        owed.add(pending);
        return pending;
    }

    private static int weightOf(IncomingFrame frame) {
        return frame.code() == RequestCode.GET_SYNC_STATE_DATA
                ? 1 + frame.body().readableBytes() / NAME_BYTES
                : 1;
    }

    /** Writes the answer of a request. Any thread. */
    void completed(PendingRequest pending) {
        connection.answer(pending.weight(), () -> write(pending));
    }

    private void write(PendingRequest pending) {
        Answer answer = makeAnswer(pending);
        if (!pending.isOneway()) {
            connection.write(
                    allocator -> FrameWriter.response(allocator, pending.headerType(), pending.opaque(), answer));
        }
        observer.onRequest(
                router.knownCode(pending.requestCode()), answer.code(), System.nanoTime() - pending.startedNanos());
        pending.noteAnswered();
        owed.forgetAnswered();
        if (answer.code() == ResponseCode.SYSTEM_BUSY) {
            connection.pauseForOverload(settings.overloadPauseMs());
        }
    }

    private static Answer makeAnswer(PendingRequest pending) {
        try {
            Answer answer = pending.makeAnswer();
            return answer.bodyLength() <= LONGEST_BODY_BYTES
                    ? answer
                    : Answer.of(
                            ResponseCode.SYSTEM_ERROR,
                            ServedConnection.tooLong(answer.bodyLength(), LONGEST_BODY_BYTES));
        } catch (RuntimeException e) {
            LOG.atError()
                    .addKeyValue("request", pending.requestCode())
                    .setCause(e)
                    .log("event=answer_failed");
            return Answer.of(ResponseCode.SYSTEM_ERROR, "cannot build the response: " + e);
        }
    }
}
