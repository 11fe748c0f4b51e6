package io.mqcontroller.it.driver.auth;

import org.apache.rocketmq.acl.common.AclClientRPCHook;
import org.apache.rocketmq.acl.common.SessionCredentials;
import org.apache.rocketmq.remoting.RPCHook;

/** Signs a client's requests with the system properties {@code it.user} and {@code it.password}. */
public final class Credentials {
    private Credentials() {}

    /** Null without a user, as RocketMQ's constructors expect. */
    public static RPCHook hook() {
        String user = System.getProperty("it.user");
        return user == null
                ? null
                : new AclClientRPCHook(new SessionCredentials(user, System.getProperty("it.password")));
    }
}
