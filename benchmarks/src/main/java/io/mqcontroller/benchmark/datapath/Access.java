package io.mqcontroller.benchmark.datapath;

import io.mqcontroller.it.application.ReferenceCluster;
import java.util.Optional;
import javax.net.SocketFactory;
import org.apache.rocketmq.acl.common.AclClientRPCHook;
import org.apache.rocketmq.acl.common.SessionCredentials;
import org.apache.rocketmq.remoting.RPCHook;
import org.apache.rocketmq.remoting.protocol.RemotingCommand;

/** Holds what a client needs to reach a group: nothing, or TLS and the administrator's signature. */
record Access(SocketFactory sockets, Optional<RPCHook> signer) {
    static final Access OPEN = new Access(SocketFactory.getDefault(), Optional.empty());

    static Access of(ReferenceCluster secured) {
        SessionCredentials admin = new SessionCredentials(secured.admin("accessKey"), secured.admin("secretKey"));
        return new Access(secured.sockets(), Optional.of(new AclClientRPCHook(admin)));
    }

    boolean usesTls() {
        return signer.isPresent();
    }

    void sign(String address, RemotingCommand request) {
        signer.ifPresent(hook -> hook.doBeforeRequest(address, request));
    }
}
