package io.mqcontroller.it.driver.send;

import io.mqcontroller.it.driver.report.CommandReport;
import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import org.apache.rocketmq.client.producer.LocalTransactionState;
import org.apache.rocketmq.client.producer.SendCallback;
import org.apache.rocketmq.client.producer.SendResult;
import org.apache.rocketmq.client.producer.TransactionListener;
import org.apache.rocketmq.client.producer.TransactionMQProducer;
import org.apache.rocketmq.common.message.Message;
import org.apache.rocketmq.common.message.MessageExt;
import org.jspecify.annotations.NullMarked;

/** {@code kinds NAMESRV TOPIC}: for each input line, which names a round, sends once in each way and reports what the caller sees. */
@NullMarked
public final class KindsCommand implements TransactionListener {
    private final TransactionMQProducer producer = new TransactionMQProducer("kinds");
    private final String topic;

    private KindsCommand(String topic) {
        this.topic = topic;
    }

    public static void run(String[] args) throws Exception {
        new KindsCommand(args[1]).sendTo(args[0]);
    }

    private void sendTo(String nameServer) throws Exception {
        producer.setNamesrvAddr(nameServer);
        producer.setSendMsgTimeout(20_000);
        producer.setTransactionListener(this);
        producer.start();
        BufferedReader input = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
        for (String round = input.readLine(); round != null; round = input.readLine()) {
            report(round + " synchronous", () -> producer.send(message()));
            report(round + " asynchronous", this::sendWithCallback);
            report(round + " batch", () -> producer.send(List.of(message(), message())));
            report(round + " transaction", () -> producer.sendMessageInTransaction(message(), null));
        }
        producer.shutdown();
    }

    private Message message() {
        return new Message(topic, new byte[1]);
    }

    private SendResult sendWithCallback() throws Exception {
        CompletableFuture<SendResult> result = new CompletableFuture<>();
        producer.send(message(), new SendCallback() {
            @Override
            public void onSuccess(SendResult sent) {
                result.complete(sent);
            }

            @Override
            public void onException(Throwable failure) {
                result.completeExceptionally(failure);
            }
        });
        return result.get();
    }

    private static void report(String what, Callable<SendResult> send) {
        try {
            CommandReport.line("RESULT " + what + " " + send.call().getSendStatus());
        } catch (Exception e) {
            Throwable cause = e;
            while (cause.getCause() != null) {
                cause = cause.getCause();
            }
            CommandReport.line("RESULT " + what + " " + cause.toString().replace('\n', ' '));
        }
    }

    @Override
    public LocalTransactionState executeLocalTransaction(Message message, Object argument) {
        return LocalTransactionState.COMMIT_MESSAGE;
    }

    @Override
    public LocalTransactionState checkLocalTransaction(MessageExt message) {
        return LocalTransactionState.ROLLBACK_MESSAGE;
    }
}
