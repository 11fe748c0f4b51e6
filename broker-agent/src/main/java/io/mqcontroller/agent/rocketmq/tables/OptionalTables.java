package io.mqcontroller.agent.rocketmq.tables;

import java.util.HashSet;
import java.util.Set;
import org.apache.rocketmq.broker.BrokerController;
import org.apache.rocketmq.logging.org.slf4j.Logger;
import org.apache.rocketmq.logging.org.slf4j.LoggerFactory;
import org.apache.rocketmq.remoting.protocol.RequestCode;
import org.apache.rocketmq.remoting.protocol.header.ListAclsRequestHeader;
import org.apache.rocketmq.remoting.protocol.header.ListUsersRequestHeader;

/**
 * Copies the tables that a slave can do without when it becomes master: a failure is logged once, and hinders nothing
 * else. The reason is as a rule that the broker has no {@code innerClientAuthenticationCredentials} with which it could
 * ask for users.
 */
final class OptionalTables {
    private static final Logger LOG = LoggerFactory.getLogger("RocketmqBroker");

    private final MasterClient master;
    private final Guard guard;
    private final ProgressTables progress;
    private final UserTables users;
    private final Set<String> failing = new HashSet<>();

    /** Makes a change, unless the slave has stopped following this master. */
    interface Guard {
        void change(Throttle.Task change) throws Exception;
    }

    OptionalTables(BrokerController broker, MasterClient master, ProgressTables progress, Guard guard) {
        this.master = master;
        this.guard = guard;
        this.progress = progress;
        users = new UserTables(broker);
    }

    void copy() throws InterruptedException {
        attempt("the message request modes", () -> {
            var modes = progress.requestModesOf(master.address());
            guard.change(() -> progress.takeRequestModes(modes));
        });
        if (progress.hasTimers()) {
            attempt("the timer metrics", () -> {
                var metrics = progress.timerMetricsOf(master.address());
                guard.change(() -> progress.takeTimerMetrics(metrics));
            });
        }
        if (users.hasUsers()) {
            attempt("users", () -> {
                byte[] theirs = master.fetch(RequestCode.AUTH_LIST_USER, new ListUsersRequestHeader());
                guard.change(() -> users.takeUsers(theirs));
            });
        }
        if (users.hasAcls()) {
            attempt("permissions", () -> {
                byte[] theirs = master.fetch(RequestCode.AUTH_LIST_ACL, new ListAclsRequestHeader());
                guard.change(() -> users.takeAcls(theirs));
            });
        }
    }

    private void attempt(String what, Throttle.Task copy) throws InterruptedException {
        try {
            copy.run();
            failing.remove(what);
        } catch (InterruptedException e) {
            throw e;
        } catch (Exception | LinkageError e) {
            if (failing.add(what)) {
                LOG.warn("agent: not replicated from {}: {}: {}", master.address(), what, e.toString());
            }
        }
    }
}
