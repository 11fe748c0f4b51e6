package io.mqcontroller.it.driver.auth;

import org.apache.rocketmq.acl.common.AclClientRPCHook;
import org.apache.rocketmq.acl.common.SessionCredentials;
import org.apache.rocketmq.remoting.RPCHook;

/** Signs a client's requests with the system properties {@code it.user} and {@code it.password}. */
public final class Credentials {
    private Credentials() {}

    /** Null without a user, as RocketMQ's constructors expect. */
    public static RPCHook hook() {
        return hook("it.user", "it.password");
    }

    /** Whether {@code it.adminUser} and {@code it.adminPassword} name an administrator, who has to create the user. */
    public static boolean hasSeparateAdmin() {
        return System.getProperty("it.adminUser") != null;
    }

    public static RPCHook adminHook() {
        return hasSeparateAdmin() ? hook("it.adminUser", "it.adminPassword") : hook();
    }

    private static RPCHook hook(String userProperty, String passwordProperty) {
        String user = System.getProperty(userProperty);
        return user == null
                ? null
                : new AclClientRPCHook(new SessionCredentials(user, System.getProperty(passwordProperty)));
    }
}
