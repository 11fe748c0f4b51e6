package io.mqcontroller.server.remoting;

import io.mqcontroller.controller.api.ConfigurationAccess;
import io.mqcontroller.controller.api.ConnectionId;
import io.mqcontroller.controller.api.ControllerService;
import io.mqcontroller.controller.api.ControllerService.ApplyBrokerId;
import io.mqcontroller.controller.api.ControllerService.CleanBrokers;
import io.mqcontroller.controller.api.ControllerService.ElectMaster;
import io.mqcontroller.controller.api.ControllerService.Elected;
import io.mqcontroller.controller.api.ControllerService.Register;
import io.mqcontroller.controller.api.Reply;
import io.mqcontroller.controller.history.OperatorActions;
import io.mqcontroller.controller.state.GroupKey;
import io.mqcontroller.controller.state.Refusal;
import io.mqcontroller.server.port.BadRequestException;
import io.mqcontroller.server.port.ControllerMembers;
import io.mqcontroller.shared.log.LogLimiter;
import io.mqcontroller.wire.remoting.Answer;
import io.mqcontroller.wire.remoting.IncomingFrame;
import io.mqcontroller.wire.remoting.ResponseCode;
import io.netty.buffer.ByteBuf;
import java.io.IOException;
import java.io.StringReader;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.TreeMap;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Routes each request to the controller by its code, and turns the reply into an answer with RocketMQ's response code. */
final class RequestCodeRouter {
    private static final Logger LOG = LoggerFactory.getLogger(RequestCodeRouter.class);
    private static final LogLimiter FAILURE_LOG = new LogLimiter(1, 10_000);

    private final ControllerService service;
    private final ControllerMembers members;
    private final ConfigurationAccess configuration;
    private final Executor blockingCalls;
    private final OperatorActions actions;
    private final RemotingObserver observer;

    RequestCodeRouter(
            ControllerService service,
            ControllerMembers members,
            ConfigurationAccess configuration,
            Executor blockingCalls,
            OperatorActions actions,
            RemotingObserver observer) {
        this.service = service;
        this.members = members;
        this.configuration = configuration;
        this.blockingCalls = blockingCalls;
        this.actions = actions;
        this.observer = observer;
    }

    /** @param givenUp the other side waited for an answer for too long */
    void connectionClosed(ConnectionId connection, boolean givenUp) {
        if (givenUp) {
            service.connectionGivenUp(connection);
        } else {
            service.connectionClosed(connection);
        }
    }

    /** {@link RequestCode#UNKNOWN} for a number that is not served. */
    int knownCode(int code) {
        boolean known = code == RequestCode.BROKER_HEARTBEAT
                || code >= RequestCode.ALTER_SYNC_STATE_SET && code <= RequestCode.GET_SYNC_STATE_DATA
                || code >= RequestCode.UPDATE_CONTROLLER_CONFIG && code <= RequestCode.APPLY_BROKER_ID;
        return known ? code : RequestCode.UNKNOWN;
    }

    /** @return whether the request was valid */
    boolean serve(IncomingFrame frame, RemotingConnection connection) {
        Optional<String> refusal = connection.refusal(frame);
        if (refusal.isPresent()) {
            String remark = refusal.get();
            connection.begin(frame).complete(() -> Answer.of(ResponseCode.NO_PERMISSION, remark));
            // Not trusted by it, so that a stranger can't keep the connection.
            return false;
        }
        if (frame.code() == RequestCode.BROKER_HEARTBEAT && frame.isOneway()) {
            return serveHeartbeat(frame, connection.requests());
        }
        PendingRequest pending = connection.begin(frame);
        try {
            dispatch(frame, connection, pending);
            return knownCode(frame.code()) != RequestCode.UNKNOWN;
        } catch (BadRequestException e) {
            String message = e.getMessage();
            int code = ResponseCode.of(frame.code(), Refusal.BAD_REQUEST);
            pending.complete(() -> Answer.of(code, message));
            return false;
        } catch (RuntimeException e) {
            pending.complete(() -> failed(pending.requestCode(), e));
            return true;
        }
    }

    /** Serves a one-way heartbeat, by far the most frequent request, without allocating anything for an answer. */
    private boolean serveHeartbeat(IncomingFrame frame, Requests requests) {
        long startedNanos = System.nanoTime();
        int code = ResponseCode.SUCCESS;
        try {
            service.heartbeat(requests.heartbeat(frame));
        } catch (BadRequestException e) {
            code = ResponseCode.INVALID_REQUEST;
        } catch (RuntimeException e) {
            code = failed(frame.code(), e).code();
        }
        observer.onRequest(RequestCode.BROKER_HEARTBEAT, code, System.nanoTime() - startedNanos);
        return code != ResponseCode.INVALID_REQUEST;
    }

    private void dispatch(IncomingFrame frame, RemotingConnection connection, PendingRequest pending)
            throws BadRequestException {
        Requests requests = connection.requests();
        switch (frame.code()) {
            case RequestCode.BROKER_HEARTBEAT -> {
                service.heartbeat(requests.heartbeat(frame));
                pending.complete(Answer::success);
            }
            case RequestCode.ALTER_SYNC_STATE_SET ->
                answer(
                        pending,
                        service.alterSyncStateSet(requests.alterSyncStateSet(frame)),
                        Answers::altered,
                        refused -> refused.with("newSyncStateSetEpoch", 0));
            case RequestCode.ELECT_MASTER ->
                answer(pending, elect(requests.electMaster(frame), connection), Answers::elected, Answer::withFields);
            case RequestCode.REGISTER_BROKER -> {
                Register register = requests.register(frame);
                answer(
                        pending,
                        service.register(register),
                        Answers::registered,
                        refused -> Answers.named(refused, register.group()));
            }
            case RequestCode.GET_REPLICA_INFO ->
                answer(
                        pending,
                        service.replicaInfo(requests.replicaInfo(frame)),
                        Answers::replicaInfo,
                        Answer::withFields);
            case RequestCode.GET_METADATA_INFO -> pending.complete(() -> Answers.metadataInfo(members));
            case RequestCode.GET_SYNC_STATE_DATA ->
                answer(
                        pending,
                        service.syncStateData(JsonBodies.readBrokerNames(frame.body()), requests.connection()),
                        Answers::syncStateData,
                        UnaryOperator.identity());
            case RequestCode.UPDATE_CONTROLLER_CONFIG ->
                updateConfiguration(readProperties(frame.body()), connection.by(), pending);
            case RequestCode.GET_CONTROLLER_CONFIG -> completeByBlockingCall(pending, this::effectiveConfiguration);
            case RequestCode.CLEAN_BROKER_DATA -> {
                CleanBrokers clean = requests.cleanBrokers(frame);
                answer(
                        pending,
                        actions.clean(clean, connection.by()),
                        group -> Answer.success(),
                        UnaryOperator.identity());
            }
            case RequestCode.GET_NEXT_BROKER_ID -> {
                GroupKey group = requests.nextBrokerId(frame);
                answer(
                        pending,
                        service.nextBrokerId(group),
                        id -> Answers.nextBrokerId(group, id),
                        UnaryOperator.identity());
            }
            case RequestCode.APPLY_BROKER_ID -> {
                ApplyBrokerId apply = requests.applyBrokerId(frame);
                answer(
                        pending,
                        service.applyBrokerId(apply),
                        group -> Answers.named(Answer.success(), group),
                        refused -> Answers.named(refused, apply.group()));
            }
            default -> {
                String remark = "request code " + frame.code() + " is not served by a controller";
                pending.complete(() -> Answer.of(ResponseCode.REQUEST_CODE_NOT_SUPPORTED, remark));
            }
        }
    }

    /**
     * Starts an election. Brokers let the controller choose; only operators name the new master, and are noted in the
     * history. An election that takes longer than brokers and mqadmin wait is answered before its end, and goes on.
     */
    private CompletionStage<Reply<Elected>> elect(ElectMaster request, RemotingConnection connection) {

        CompletionStage<Reply<Elected>> noted =
                request.designate() ? actions.elect(request, connection.by()) : service.electMaster(request);
        return noted.toCompletableFuture()
                .copy()
                .completeOnTimeout(
                        new Reply.Indeterminate<>("the election has not ended within " + connection.lateAnswerMs()
                                + " ms: it waits for the lease of the master that is replaced, or for a majority of the"
                                + " controllers; it may still happen, so check the group"),
                        connection.lateAnswerMs(),
                        TimeUnit.MILLISECONDS);
    }

    private <T> void answer(
            PendingRequest pending,
            CompletionStage<Reply<T>> stage,
            Function<T, Answer> whenDone,
            UnaryOperator<Answer> whenRefused) {
        stage.whenComplete((reply, failure) -> pending.complete(() -> failure == null
                ? answerTo(pending.requestCode(), reply, whenDone, whenRefused)
                : failed(pending.requestCode(), failure)));
    }

    private <T> Answer answerTo(
            int requestCode, Reply<T> reply, Function<T, Answer> whenDone, UnaryOperator<Answer> whenRefused) {
        return switch (reply) {
            case Reply.Done<T> done -> whenDone.apply(done.value());
            case Reply.Refused<T> refused ->
                whenRefused.apply(Answer.of(ResponseCode.of(requestCode, refused.refusal()), refused.message()));
            case Reply.NotLeader<T> notLeader -> Answer.of(ResponseCode.NOT_LEADER, notLeaderRemark(notLeader));
            case Reply.Indeterminate<T> indeterminate ->
                whenRefused.apply(Answer.of(ResponseCode.SYSTEM_ERROR, indeterminate.message()));
        };
    }

    private String notLeaderRemark(Reply.NotLeader<?> notLeader) {
        return notLeader
                .leader()
                .map(leader -> "this controller is not the leader; ask " + leader + " at "
                        + Optional.ofNullable(members.addresses().get(leader)).orElse("an unknown address"))
                .orElse("this controller is not the leader, and no leader is known");
    }

    private static Answer failed(int requestCode, Throwable failure) {
        if (FAILURE_LOG.admits()) {
            LOG.atError()
                    .addKeyValue("code", requestCode)
                    .addKeyValue("skipped", FAILURE_LOG.takeSkipped())
                    .setCause(failure)
                    .log("event=request_failed");
        }
        return Answer.of(ResponseCode.SYSTEM_ERROR, "the request failed: " + failure);
    }

    private void updateConfiguration(Map<String, String> changes, String by, PendingRequest pending) {
        if (changes.isEmpty()) {
            pending.complete(Answer::success);
            return;
        }
        completeByBlockingCall(
                pending,
                () -> configuration
                        .update(changes, by)
                        .map(refusal -> Answer.of(ResponseCode.NO_PERMISSION, refusal))
                        .orElseGet(Answer::success));
    }

    private Answer effectiveConfiguration() {
        return Answer.success().withBody(configuration.effectiveProperties().getBytes(StandardCharsets.UTF_8));
    }

    private void completeByBlockingCall(PendingRequest pending, Supplier<Answer> call) {
        try {
            blockingCalls.execute(() -> {
                Answer answer = callOrFail(pending.requestCode(), call);
                pending.complete(() -> answer);
            });
        } catch (RejectedExecutionException e) {
            pending.complete(() -> Answer.of(ResponseCode.SYSTEM_BUSY, "too many requests for the configuration"));
        }
    }

    private static Answer callOrFail(int requestCode, Supplier<Answer> call) {
        try {
            return call.get();
        } catch (RuntimeException e) {
            return failed(requestCode, e);
        }
    }

    private static Map<String, String> readProperties(ByteBuf body) throws BadRequestException {
        Properties properties = new Properties();
        try {
            properties.load(new StringReader(body.toString(StandardCharsets.UTF_8)));
        } catch (IOException | IllegalArgumentException e) {
            throw new BadRequestException("the body must be lines of key=value: " + e.getMessage());
        }
        Map<String, String> changes = new TreeMap<>();
        properties.stringPropertyNames().forEach(key -> changes.put(key, properties.getProperty(key)));
        return changes;
    }
}
