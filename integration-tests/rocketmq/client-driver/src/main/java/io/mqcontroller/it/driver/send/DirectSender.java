package io.mqcontroller.it.driver.send;

import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.apache.rocketmq.common.message.MessageConst;
import org.apache.rocketmq.common.message.MessageDecoder;
import org.apache.rocketmq.remoting.InvokeCallback;
import org.apache.rocketmq.remoting.exception.RemotingConnectException;
import org.apache.rocketmq.remoting.netty.NettyRemotingClient;
import org.apache.rocketmq.remoting.netty.ResponseFuture;
import org.apache.rocketmq.remoting.protocol.RemotingCommand;
import org.apache.rocketmq.remoting.protocol.RequestCode;
import org.apache.rocketmq.remoting.protocol.ResponseCode;
import org.apache.rocketmq.remoting.protocol.header.SendMessageRequestHeader;
import org.jspecify.annotations.NullMarked;

/**
 * Sends raw requests to one broker, master or not, without a name server, and waits for no response. The detail of each outcome begins
 * with the address of the broker that stored the message, because a broker that stops forwards sends to another.
 */
@NullMarked
final class DirectSender implements Sender {
    private static final int QUEUES = 4;
    private static final int LARGE_EVERY = 20;

    /** Connecting in vain for each message takes the CPU that the broker needs to start. */
    private static final long CONNECT_AGAIN_NANOS = TimeUnit.MILLISECONDS.toNanos(250);

    private final NettyRemotingClient client;
    private final String topic;
    private final String address;
    private final String keyPrefix;
    private final long timeoutMs;
    private final String padding;
    private volatile long restsUntilNanos = System.nanoTime();

    /** @param broker an index of the options' brokers */
    DirectSender(NettyRemotingClient client, String topic, SendOptions options, int broker) {
        this.client = client;
        this.topic = topic;
        address = options.brokers().get(broker);
        keyPrefix = options.keys() + "-" + broker + "-";
        timeoutMs = options.timeoutMs();
        padding = "x".repeat(options.largeBytes());
    }

    @Override
    public boolean isResting() {
        return System.nanoTime() - restsUntilNanos < 0;
    }

    @Override
    public void send(int number, Consumer<String> outcome) {
        Response response = new Response(keyPrefix + number, outcome);
        try {
            client.invokeAsync(address, request(response.key, number + 1), timeoutMs, response);
        } catch (RemotingConnectException e) {
            restsUntilNanos = System.nanoTime() + CONNECT_AGAIN_NANOS;
            response.report("refused", address, "not connected");
        } catch (Exception e) {
            response.report("unknown", address, e.getClass().getSimpleName());
        }
    }

    private final class Response implements InvokeCallback {
        private final String key;
        private final Consumer<String> outcome;

        Response(String key, Consumer<String> outcome) {
            this.key = key;
            this.outcome = outcome;
        }

        @Override
        public void operationComplete(ResponseFuture future) {
            // The two below are called.
        }

        @Override
        public void operationSucceed(RemotingCommand response) {
            Map<String, String> fields = response.getExtFields() == null ? Map.of() : response.getExtFields();
            String stored = fields.get("msgId");
            report(
                    outcomeOf(response.getCode()),
                    stored == null || stored.isEmpty() ? address : brokerOf(stored),
                    (fields.containsKey("_mqcRelayedTo") ? "forwarded " : "") + "code=" + response.getCode());
        }

        @Override
        public void operationFail(Throwable failure) {
            if (failure instanceof RemotingConnectException) {
                restsUntilNanos = System.nanoTime() + CONNECT_AGAIN_NANOS;
            }
            report("unknown", address, failure.getClass().getSimpleName());
        }

        void report(String word, String broker, String why) {
            outcome.accept(word + " " + key + " -1 -1 " + broker + " " + why);
        }
    }

    /** The address that RocketMQ puts into the id of each message that it stores. */
    private static String brokerOf(String messageId) {
        try {
            InetSocketAddress broker = (InetSocketAddress)
                    MessageDecoder.decodeMessageId(messageId).getAddress();
            return broker.getAddress().getHostAddress() + ":" + broker.getPort();
        } catch (UnknownHostException e) {
            throw new IllegalArgumentException(messageId, e);
        }
    }

    private static String outcomeOf(int code) {
        return switch (code) {
            case ResponseCode.SUCCESS -> "ok";
            case ResponseCode.SYSTEM_ERROR,
                    ResponseCode.FLUSH_DISK_TIMEOUT,
                    ResponseCode.FLUSH_SLAVE_TIMEOUT,
                    ResponseCode.SLAVE_NOT_AVAILABLE -> "unknown";
            default -> "refused";
        };
    }

    private RemotingCommand request(String key, long number) {
        SendMessageRequestHeader header = new SendMessageRequestHeader();
        header.setProducerGroup("direct");
        header.setTopic(topic);
        header.setDefaultTopic("TBW102");
        header.setDefaultTopicQueueNums(QUEUES);
        header.setQueueId((int) (number % QUEUES));
        header.setSysFlag(0);
        header.setBornTimestamp(System.currentTimeMillis());
        header.setFlag(0);
        header.setReconsumeTimes(0);
        header.setProperties(MessageDecoder.messageProperties2String(
                Map.of(MessageConst.PROPERTY_KEYS, key, MessageConst.PROPERTY_UNIQ_CLIENT_MESSAGE_ID_KEYIDX, key)));
        RemotingCommand request = RemotingCommand.createRequestCommand(RequestCode.SEND_MESSAGE, header);
        request.setBody((number % LARGE_EVERY == 0 ? key + padding : key).getBytes(StandardCharsets.UTF_8));
        return request;
    }
}
