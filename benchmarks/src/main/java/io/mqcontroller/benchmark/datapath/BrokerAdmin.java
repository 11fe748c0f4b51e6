package io.mqcontroller.benchmark.datapath;

import io.mqcontroller.it.remoting.Answer;
import io.mqcontroller.it.remoting.Json;
import io.mqcontroller.it.remoting.RemotingClient;
import io.mqcontroller.it.remoting.RemotingFrame;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import org.apache.rocketmq.remoting.protocol.RemotingCommand;
import org.apache.rocketmq.remoting.protocol.RequestCode;
import org.apache.rocketmq.remoting.protocol.ResponseCode;

/** Sends administrative requests to one broker. */
public record BrokerAdmin(String address, Access access) {

    public BrokerAdmin(String address) {
        this(address, Access.OPEN);
    }

    /** Tells where the commit log ends, and how much of it the consume queues lack. */
    record Progress(long logEnd, long undispatchedBytes) {}

    Progress progress() throws IOException {
        Map<?, ?> table = (Map<?, ?>) Json.parseObject(
                        call(RequestCode.GET_BROKER_RUNTIME_INFO, Map.of(), "").bodyText())
                .get("table");
        return new Progress(Long.parseLong((String) table.get("commitLogMaxOffset")), Long.parseLong((String)
                table.get("dispatchBehindBytes")));
    }

    public long queueEnd(String topic, int queue) throws IOException {
        return Answer.of(call(
                        RequestCode.GET_MAX_OFFSET, Map.of("topic", topic, "queueId", Integer.toString(queue)), ""))
                .number("offset");
    }

    void createTopic(Workload workload) throws IOException {
        String queues = Integer.toString(workload.queues());
        call(
                RequestCode.UPDATE_AND_CREATE_TOPIC,
                Map.of(
                        "topic", workload.topic(),
                        "defaultTopic", "TBW102",
                        "readQueueNums", queues,
                        "writeQueueNums", queues,
                        "perm", "6",
                        "topicFilterType", "SINGLE_TAG",
                        "order", "false"),
                "");
    }

    void configure(String key, String value) throws IOException {
        call(RequestCode.UPDATE_BROKER_CONFIG, Map.of(), key + "=" + value);
    }

    RemotingFrame call(int code, Map<String, String> fields, String body) throws IOException {
        RemotingCommand request = RemotingCommand.createRequestCommand(code, null);
        request.setExtFields(new HashMap<>(fields));
        request.setBody(body.getBytes(StandardCharsets.UTF_8));
        access.sign(address, request);
        try (RemotingClient client = new RemotingClient(address, access.sockets())) {
            RemotingFrame response = client.call(code, request.getExtFields(), body, Client.TIMEOUT_MS);
            if (response.code() != ResponseCode.SUCCESS) {
                throw new IOException(address + " rejected request " + code + ": " + response.remark());
            }
            return response;
        }
    }
}
