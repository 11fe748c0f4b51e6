package io.mqcontroller.agent.rocketmq;

import io.mqcontroller.agent.core.AgentStatus;
import io.mqcontroller.agent.rocketmq.config.AgentStoreConfig;
import io.mqcontroller.agent.rocketmq.config.BrokerArguments;
import io.mqcontroller.agent.rocketmq.config.TypedValues;
import io.mqcontroller.agent.rocketmq.config.UncopiedProgress;
import io.mqcontroller.agent.runtime.AgentConfig;
import io.mqcontroller.agent.runtime.BrokerAgent;
import io.mqcontroller.agent.store.Finding;
import io.mqcontroller.agent.store.StoreCheck;
import io.mqcontroller.agent.store.StoreRepair;
import io.mqcontroller.proto.config.BrokerConf;
import io.mqcontroller.proto.config.StoreFiles;
import java.io.IOException;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import org.apache.rocketmq.auth.config.AuthConfig;
import org.apache.rocketmq.broker.BrokerPathConfigHelper;
import org.apache.rocketmq.common.BrokerConfig;
import org.apache.rocketmq.common.MQVersion;
import org.apache.rocketmq.common.MixAll;
import org.apache.rocketmq.common.annotation.ImportantField;
import org.apache.rocketmq.remoting.netty.NettyClientConfig;
import org.apache.rocketmq.remoting.netty.NettyServerConfig;
import org.apache.rocketmq.remoting.protocol.RemotingCommand;
import org.apache.rocketmq.store.config.BrokerRole;

/** The main class of {@code mqbroker -c FILE [-n NAMESRV]}, which starts Apache's broker with the agent in it. */
public final class AgentBrokerMain {
    private static final int DEFAULT_PORT = 10_911;
    /** RocketMQ's is 5 s, and so long a slave that has nothing to copy stays out of the SyncStateSet after a switch. */
    private static final int HA_HEARTBEAT_MS = 1_000;

    /** Keys of RocketMQ whose values hold a password or a secret. */
    private static final Set<String> SECRET_KEYS =
            Set.of("innerClientAuthenticationCredentials", "initAuthenticationUser", "socksProxyConfig");

    private static final int START_CHECKS = 60;
    private static final long START_CHECK_MS = 250;

    private static final int EXIT_USAGE = 2;
    private static final int EXIT_FAILED = 1;

    private AgentBrokerMain() {}

    /** Runs until the process is told to end. */
    public static void main(String[] args) {
        Thread.setDefaultUncaughtExceptionHandler(new OutOfMemoryExit());
        try {
            BrokerArguments arguments = BrokerArguments.parse(args);
            Optional<ProxyInProcess> proxy = arguments.proxy() ? Optional.of(ProxyInProcess.find()) : Optional.empty();
            AgentBrokerController broker = create(arguments);
            if (!broker.initialize()) {
                end(
                        EXIT_FAILED,
                        "the broker could not be initialized; store.log and broker.log below "
                                + Path.of(System.getProperty("user.home"), "logs", "rocketmqlogs") + " tell why");
            }
            Runtime.getRuntime().addShutdownHook(new Thread(() -> stop(broker), "mqbroker-shutdown"));
            broker.start();
            System.out.printf(
                    "The broker[%s, %s] with agent boot success. serializeType=%s%n",
                    broker.getBrokerConfig().getBrokerName(),
                    broker.getBrokerAddr(),
                    RemotingCommand.getSerializeTypeConfigInThisServer());
            if (proxy.isPresent()) {
                proxy.get()
                        .start(
                                arguments.proxyFile(),
                                Path.of(broker.getBrokerConfig().getRocketmqHome()),
                                broker.getBrokerConfig().getBrokerClusterName(),
                                broker.getBrokerConfig().getNamesrvAddr());
            }
            problemOfTheStart(broker).ifPresent(problem -> System.out.println("mqbroker: " + problem));
        } catch (IllegalArgumentException e) {
            end(EXIT_USAGE, String.valueOf(e.getMessage()));
        } catch (Throwable e) {
            fail(e, System.err);
        }
    }

    /** Waits until the broker has a role, or the agent says what keeps it from one, or a while has passed. */
    private static Optional<String> problemOfTheStart(AgentBrokerController broker) throws InterruptedException {
        for (int i = 0; i < START_CHECKS; i++) {
            Optional<AgentStatus> settled = broker.agentStatus()
                    .filter(now -> now.roleEpoch() > 0 || !now.problem().isEmpty());
            if (settled.isPresent()) {
                return settled.map(AgentStatus::problem).filter(problem -> !problem.isEmpty());
            }
            Thread.sleep(START_CHECK_MS);
        }
        return Optional.empty();
    }

    /** Ends with the store closed: RocketMQ's client waits three seconds for a thread that ends with the process anyway. */
    private static void stop(AgentBrokerController broker) {
        BrokerAgent.daemons("mqbroker-stop").newThread(broker::shutdown).start();
        try {
            broker.awaitClosed();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private static void end(int exitCode, String reasons) {
        reasons.lines().forEach(reason -> System.err.println("mqbroker: " + reason));
        System.exit(exitCode);
    }

    private static void fail(Throwable cause, PrintStream err) {
        cause.printStackTrace(err);
        System.exit(EXIT_FAILED);
    }

    private static AgentBrokerController create(BrokerArguments arguments) {
        System.setProperty(RemotingCommand.REMOTING_VERSION_KEY, Integer.toString(MQVersion.CURRENT_VERSION));
        BrokerConfig broker = new BrokerConfig();
        NettyServerConfig server = new NettyServerConfig();
        NettyClientConfig client = new NettyClientConfig();
        AgentStoreConfig store = new AgentStoreConfig();
        AuthConfig auth = new AuthConfig();
        List<Object> parts = List.of(broker, server, client, store, auth);
        BrokerConf conf = read(arguments, keys(parts));
        Properties properties = conf.properties();
        server.setListenPort(DEFAULT_PORT);
        store.setHaListenPort(0);
        store.setHaSendHeartbeatInterval(HA_HEARTBEAT_MS);
        List<String> notices = new ArrayList<>(conf.notices());
        notices.addAll(TypedValues.settle(properties, parts));
        for (Object part : parts) {
            MixAll.properties2Object(properties, part);
        }
        BrokerPathConfigHelper.setBrokerConfigPath(arguments.file().toString());
        check(broker, store, properties);
        complete(broker, server, store, auth);
        store.overruled().ifPresent(notices::add);
        notices.addAll(UncopiedProgress.warnings(parts));
        if (arguments.print().isPresent()) {
            notices.forEach(notice -> System.out.println("# " + notice));
            print(arguments.print().get(), parts);
            System.exit(0);
        }
        say(notices);
        putInOrder(StoreFiles.of(properties));
        AgentBrokerController controller = new AgentBrokerController(broker, server, client, store, auth, properties);
        controller.getConfiguration().registerConfig(properties);
        return controller;
    }

    /** Reports all mistakes in the configuration at once, before the store is opened. */
    private static void check(BrokerConfig broker, AgentStoreConfig store, Properties properties) {
        List<String> mistakes = new ArrayList<>();
        if (!broker.isEnableControllerMode()) {
            mistakes.add(
                    "enableControllerMode is not true: a broker without controllers needs no agent; start RocketMQ's own"
                            + " mqbroker");
        }
        if (store.isEnableDLegerCommitLog() || store.isDuplicationEnable()) {
            mistakes.add("enableControllerMode goes with neither enableDLegerCommitLog nor duplicationEnable");
        }
        if (broker.getRocketmqHome() == null) {
            mistakes.add("ROCKETMQ_HOME is not set");
        }
        mistakes.addAll(AgentConfig.mistakes(properties));
        if (!mistakes.isEmpty()) {
            throw new IllegalArgumentException(String.join("\n", mistakes));
        }
    }

    /**
     * Mends or refuses by name what would keep the store from being loaded: RocketMQ's own words about it are in a log
     * only.
     */
    private static void putInOrder(StoreFiles store) {
        try {
            if (StoreRepair.isInUse(store)) {
                end(EXIT_FAILED, "another process has the store " + store.root() + " open");
            }
            List<Finding> findings = StoreCheck.findings(store);
            List<String> refused = texts(findings, true);
            if (!refused.isEmpty()) {
                throw new IllegalArgumentException(String.join("\n", refused));
            }
            StoreRepair.repair(findings);
            say(texts(findings, false));
        } catch (IOException | UncheckedIOException e) {
            end(EXIT_FAILED, "the store " + store.root() + " can't be put in order: " + e);
        }
    }

    private static List<String> texts(List<Finding> findings, boolean refused) {
        return findings.stream()
                .filter(finding -> (finding.remedy() == Finding.Remedy.REFUSE) == refused)
                .map(Finding::text)
                .toList();
    }

    /** Prints the lines to the console, and writes them to the log. */
    private static void say(List<String> lines) {
        BrokerLog log = new BrokerLog();
        for (String line : lines) {
            System.out.println("mqbroker: " + line);
            log.info(line);
        }
    }

    private static void complete(
            BrokerConfig broker, NettyServerConfig server, AgentStoreConfig store, AuthConfig auth) {
        if (store.getHaListenPort() <= 0) {
            store.setHaListenPort(server.getListenPort() + 1);
        }
        broker.setInBrokerContainer(false);
        // Set whatever the file says: no client is to find a master here before this broker is one.
        broker.setBrokerId(-1);
        store.setBrokerRole(BrokerRole.SLAVE);
        System.setProperty(
                "brokerLogDir", broker.isIsolateLogEnable() ? broker.getBrokerName() + "_" + broker.getBrokerId() : "");
        auth.setConfigName(broker.getBrokerName());
        auth.setClusterName(broker.getBrokerClusterName());
        auth.setAuthConfigPath(Path.of(store.getStorePathRootDir(), "config").toString());
    }

    /** The keys that have a meaning: RocketMQ looks for a value for each setter. */
    private static Set<String> keys(List<Object> parts) {
        Set<String> keys = new TreeSet<>(AgentConfig.OWN_KEYS);
        for (Object part : parts) {
            for (Method method : part.getClass().getMethods()) {
                if (method.getName().matches("set.+")) {
                    keys.add(method.getName().substring(3, 4).toLowerCase(Locale.ROOT)
                            + method.getName().substring(4));
                }
            }
        }
        return keys;
    }

    /** Reads the file; name servers of the command line win over it. */
    private static BrokerConf read(BrokerArguments arguments, Set<String> keys) {
        BrokerConf conf = BrokerConf.read(arguments.file(), keys);
        Properties properties = conf.properties();
        if (!arguments.nameServers().isEmpty()) {
            properties.setProperty("namesrvAddr", arguments.nameServers());
        }
        // Tools that find name servers by a domain read these from the system properties.
        copy(properties, "rmqAddressServerDomain", "rocketmq.namesrv.domain", "jmenv.tbsite.net");
        copy(properties, "rmqAddressServerSubGroup", "rocketmq.namesrv.domain.subgroup", "nsaddr");
        return conf;
    }

    private static void copy(Properties from, String key, String systemKey, String byDefault) {
        System.setProperty(systemKey, from.getProperty(key, byDefault));
    }

    /** Prints {@code key=value} lines, which can be used as a file; secrets are left out of it. */
    private static void print(BrokerArguments.Print which, List<Object> parts) {
        SortedMap<String, String> values = new TreeMap<>();
        for (Object part : parts) {
            Properties all = MixAll.object2Properties(part);
            all.stringPropertyNames().stream()
                    .filter(key -> which == BrokerArguments.Print.ALL || isImportant(part.getClass(), key))
                    .forEach(key -> values.put(key, all.getProperty(key)));
        }
        values.forEach((key, value) -> System.out.println(
                SECRET_KEYS.contains(key) && !value.isEmpty() ? "# " + key + "=(not shown)" : key + "=" + value));
    }

    private static boolean isImportant(Class<?> type, String key) {
        for (Class<?> declaring = type; declaring != null; declaring = declaring.getSuperclass()) {
            for (Field field : declaring.getDeclaredFields()) {
                if (field.getName().equals(key)) {
                    return field.isAnnotationPresent(ImportantField.class);
                }
            }
        }
        return false;
    }
}
