package io.mqcontroller.it.driver.send;

import org.apache.rocketmq.client.exception.MQBrokerException;
import org.apache.rocketmq.client.exception.MQClientException;
import org.apache.rocketmq.client.producer.SendResult;
import org.apache.rocketmq.client.producer.SendStatus;
import org.apache.rocketmq.remoting.protocol.ResponseCode;
import org.jspecify.annotations.NullMarked;

/** Formats what a sender may conclude from a response or an exception, as the end of a {@code SEND} line. */
@NullMarked
public final class SendOutcome {
    private SendOutcome() {}

    public static String of(SendResult result, String key) {
        // Anything but SEND_OK means stored here and perhaps nowhere else: no promise was made.
        String word = result.getSendStatus() == SendStatus.SEND_OK ? "ok" : "unknown";
        return word + " " + key + " " + result.getMessageQueue().getQueueId() + " " + result.getQueueOffset() + " "
                + result.getSendStatus() + " " + result.getMessageQueue().getBrokerName();
    }

    static String ofSynchronous(Exception failure, String key) {
        if (!(failure instanceof MQClientException client)) {
            return ofFailure(failure, key);
        }
        Throwable cause = client.getCause();
        String fields = key + " -1 -1 client=" + client.getResponseCode() + ",cause=";
        if (cause == null) {
            // No route, or no broker in it: nothing was put on the wire.
            return "refused " + fields + "none";
        }
        String remark = cause instanceof MQBrokerException broker ? " " + broker.getErrorMessage() : "";
        return "unknown " + fields + cause.getClass().getSimpleName() + remark;
    }

    static String ofFailure(Throwable failure, String key) {
        if (failure instanceof MQBrokerException broker) {
            // A broker that fails half-way says "system error": stored or not.
            String word = broker.getResponseCode() == ResponseCode.SYSTEM_ERROR ? "unknown " : "refused ";
            return word + key + " -1 -1 code=" + broker.getResponseCode();
        }
        return "unknown " + key + " -1 -1 " + failure.getClass().getSimpleName();
    }
}
