package io.mqcontroller.benchmark.datapath;

import io.mqcontroller.it.process.Host;
import io.mqcontroller.it.process.Ports;
import io.netty.channel.ChannelHandlerContext;
import org.apache.rocketmq.remoting.netty.NettyRemotingServer;
import org.apache.rocketmq.remoting.netty.NettyRequestProcessor;
import org.apache.rocketmq.remoting.netty.NettyServerConfig;
import org.apache.rocketmq.remoting.protocol.RemotingCommand;
import org.apache.rocketmq.remoting.protocol.RequestCode;
import org.apache.rocketmq.remoting.protocol.ResponseCode;

/** Warms up the producer against a server that stores nothing, so that the side that runs first does not pay for its JIT. */
final class ClientWarmUp implements NettyRequestProcessor {
    private ClientWarmUp() {}

    static void run(Client client, int seconds) throws InterruptedException {
        NettyServerConfig config = new NettyServerConfig();
        config.setBindAddress(Host.LOCAL.address());
        config.setListenPort(Ports.free());
        NettyRemotingServer server = new NettyRemotingServer(config);
        server.registerProcessor(RequestCode.SEND_MESSAGE_V2, new ClientWarmUp(), null);
        server.start();
        try (Producer producer = new Producer(client, Host.LOCAL.at(config.getListenPort()), Workload.BASE)) {
            producer.runFor(seconds);
        } finally {
            server.shutdown();
        }
    }

    @Override
    public RemotingCommand processRequest(ChannelHandlerContext context, RemotingCommand request) {
        RemotingCommand response = RemotingCommand.createResponseCommand(ResponseCode.SUCCESS, null);
        response.addExtField("queueOffset", Integer.toString(request.getOpaque()));
        return response;
    }

    @Override
    public boolean rejectRequest() {
        return false;
    }
}
