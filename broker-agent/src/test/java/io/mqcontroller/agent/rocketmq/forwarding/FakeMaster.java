package io.mqcontroller.agent.rocketmq.forwarding;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.lang.reflect.Proxy;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.rocketmq.remoting.InvokeCallback;
import org.apache.rocketmq.remoting.RemotingClient;
import org.apache.rocketmq.remoting.protocol.RemotingCommand;
import org.apache.rocketmq.remoting.protocol.ResponseCode;

/** The next master, which answers at once: with the failure, or with as many refusals as are left, or with success. */
final class FakeMaster {
    final ConcurrentLinkedQueue<RemotingCommand> passedOn = new ConcurrentLinkedQueue<>();
    final AtomicInteger refusals = new AtomicInteger();
    volatile Exception failure;
    private final String address;

    FakeMaster(String address) {
        this.address = address;
    }

    RemotingClient client() {
        return (RemotingClient) Proxy.newProxyInstance(
                FakeMaster.class.getClassLoader(),
                new Class<?>[] {RemotingClient.class},
                (proxy, method, arguments) -> {
                    assertEquals(address, arguments[0]);
                    answer((RemotingCommand) arguments[1], (InvokeCallback) arguments[3]);
                    return null;
                });
    }

    private void answer(RemotingCommand request, InvokeCallback callback) throws Exception {
        passedOn.add(request);
        if (failure != null) {
            throw failure;
        }
        boolean done = refusals.getAndUpdate(left -> Math.max(0, left - 1)) == 0;
        callback.operationSucceed(RemotingCommand.createResponseCommand(
                done ? ResponseCode.SUCCESS : ResponseCode.SERVICE_NOT_AVAILABLE, null));
    }
}
