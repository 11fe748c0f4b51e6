package io.mqcontroller.agent.clients.requests;

import io.mqcontroller.agent.clients.decide.RequestKind;
import org.apache.rocketmq.remoting.protocol.LanguageCode;
import org.apache.rocketmq.remoting.protocol.RemotingCommand;
import org.apache.rocketmq.remoting.protocol.ResponseCode;
import org.jspecify.annotations.NullMarked;

/** Holds all that the dispatcher does differently for each of RocketMQ's clients. */
@NullMarked
public enum ClientPolicy {
    /** The Java remoting client, and any client that is not known to differ from it. */
    JAVA,
    GO,
    /** A gRPC producer behind RocketMQ's proxy. */
    GRPC;

    public static ClientPolicy of(RequestKind kind, RemotingCommand request) {
        if (kind == RequestKind.SEND && ProxyRequests.isGrpcSend(request)) {
            return GRPC;
        }
        return request.getLanguage() == LanguageCode.GO ? GO : JAVA;
    }

    /** The Java remoting client has one timeout for all attempts of a send. */
    public boolean hasTimeoutPerAttempt() {
        return this != JAVA;
    }

    /** A gRPC client backs off only after {@code SYSTEM_BUSY}. Java up to 5.2.0 and Go do not retry that code. */
    public int codeForOverload() {
        return this == GRPC ? ResponseCode.SYSTEM_BUSY : ResponseCode.SERVICE_NOT_AVAILABLE;
    }

    /** The Go client takes an error for an empty consumer group, and stops consuming. Without a response it keeps its queues. */
    public boolean isMisledBy(RequestKind kind, RemotingCommand response) {
        return this == GO && kind == RequestKind.CONSUMER_LIST && response.getCode() != ResponseCode.SUCCESS;
    }
}
