package io.mqcontroller.agent.rocketmq.peers;

import java.io.IOException;
import org.apache.rocketmq.remoting.RemotingClient;
import org.apache.rocketmq.remoting.exception.RemotingException;
import org.apache.rocketmq.remoting.protocol.RemotingCommand;
import org.apache.rocketmq.remoting.protocol.ResponseCode;
import org.jspecify.annotations.NullMarked;

/** Sends requests to another replica's client port, with the broker's own connection and credentials. Each call blocks. */
@NullMarked
public record Peer(RemotingClient client, String address, long timeoutMs) {
    /** Reports that no response arrived. The request may have been executed. */
    public static final class UnreachableException extends IOException {
        public UnreachableException(String address, RemotingException cause) {
            super(address + " does not respond: " + cause.getMessage(), cause);
        }
    }

    /** Reports a response other than success. */
    public static final class RejectedException extends IOException {
        private final int code;
        private final String remark;

        public RejectedException(String address, RemotingCommand response) {
            super(address + " responded " + response.getCode() + " " + response.getRemark());
            code = response.getCode();
            remark = String.valueOf(response.getRemark());
        }

        public int code() {
            return code;
        }

        public String remark() {
            return remark;
        }
    }

    /** Returns the response, whatever its code is. */
    public RemotingCommand call(RemotingCommand request) throws UnreachableException, InterruptedException {
        try {
            return client.invokeSync(address, request, timeoutMs);
        } catch (RemotingException e) {
            throw new UnreachableException(address, e);
        }
    }

    /** Returns the body of a successful response, which may be empty. */
    public byte[] fetch(RemotingCommand request) throws IOException, InterruptedException {
        return bodyOf(address, call(request));
    }

    public static byte[] bodyOf(String address, RemotingCommand response) throws RejectedException {
        if (response.getCode() != ResponseCode.SUCCESS) {
            throw new RejectedException(address, response);
        }
        return response.getBody() == null ? new byte[0] : response.getBody();
    }
}
