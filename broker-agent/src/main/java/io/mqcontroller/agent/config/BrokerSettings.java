package io.mqcontroller.agent.config;

import io.mqcontroller.agent.compat.RocketMqRelease;
import io.mqcontroller.agent.core.AgentKeys;
import io.mqcontroller.agent.runtime.AgentConfig;
import io.mqcontroller.agent.runtime.VirtualIpSetup;
import io.mqcontroller.proto.controller.DurabilitySettings;
import io.mqcontroller.shared.broker.BrokerConf;
import io.mqcontroller.shared.broker.BrokerDefaults;
import io.mqcontroller.shared.broker.RewrittenFile;
import io.mqcontroller.shared.config.Secrets;
import io.mqcontroller.shared.net.NameServerList;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiPredicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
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
import org.apache.rocketmq.store.config.FlushDiskType;

/**
 * Holds the configuration of a broker with the agent, as RocketMQ's objects and as keys.
 *
 * @param properties the keys of the file, and the central settings if a {@link CentralOverlay} has made this
 * @param notices what counts differently from how it is written, a line each
 * @param durabilityWarnings the misspelt keys and values that put messages at risk, a line each
 * @param unreplicatedFeatures the keys that are on and keep state where it is not replicated
 */
public record BrokerSettings(
        Path file,
        BrokerConfig broker,
        NettyServerConfig server,
        NettyClientConfig client,
        AgentStoreConfig store,
        AuthConfig auth,
        Properties properties,
        List<String> notices,
        List<String> durabilityWarnings,
        List<String> unreplicatedFeatures) {
    private static final int DEFAULT_PORT = 10_911;
    /** RocketMQ's is 5 s, and so long a slave that has nothing to copy stays out of the SyncStateSet after a switch. */
    private static final int HA_HEARTBEAT_MS = 1_000;

    /**
     * Reads the file, and sets the system properties that RocketMQ's own launcher would.
     *
     * @throws IllegalArgumentException with all errors in the configuration, a line each
     */
    public static BrokerSettings read(BrokerArguments arguments) {
        System.setProperty(RemotingCommand.REMOTING_VERSION_KEY, Integer.toString(MQVersion.CURRENT_VERSION));
        Path file = arguments.file().orElseThrow();
        BrokerConfig defaults = new BrokerConfig();
        Set<String> known = keys(List.of(
                defaults, new NettyServerConfig(), new NettyClientConfig(), new AgentStoreConfig(), new AuthConfig()));
        known.addAll(UncopiedProgress.allKeys());
        BrokerConf conf = BrokerConf.read(file, known);
        Properties properties = conf.properties();
        useNameServers(properties, arguments.nameServers());
        List<String> notices = new ArrayList<>(conf.notices());
        notices.addAll(VirtualIpSetup.replaceGuess(properties, defaults.getBrokerIP1()));
        List<String> errors = new ArrayList<>();
        (TemplateCheck.hasUsedStore(properties) ? notices : errors).addAll(TemplateCheck.findings(properties, known));
        BrokerSettings settings = of(file, properties, notices);
        errors.addAll(settings.errors());
        if (!errors.isEmpty()) {
            throw new IllegalArgumentException(errors.stream()
                    .map(error -> withSource(error, arguments, properties))
                    .collect(Collectors.joining("\n")));
        }
        BrokerPathConfigHelper.setBrokerConfigPath(file.toString());
        BrokerConfig broker = settings.broker();
        System.setProperty(
                "brokerLogDir", broker.isIsolateLogEnable() ? broker.getBrokerName() + "_" + broker.getBrokerId() : "");
        return settings;
    }

    /** An error that begins with a key gets the place where that key was set. */
    private static String withSource(String error, BrokerArguments arguments, Properties properties) {
        String key = error.split(" ", 2)[0];
        return nameServersBesideFile(arguments, properties)
                .filter(_ -> key.equals(AddressCheck.NAME_SERVERS))
                .or(() -> arguments.file().map(Path::toString).filter(_ -> properties.containsKey(key)))
                .map(source -> error + " (from " + source + ")")
                .orElse(error);
    }

    /** Names the source of the name servers, if it is not the file. */
    static Optional<String> nameServersBesideFile(BrokerArguments arguments, Properties properties) {
        if (!arguments.nameServers().isEmpty()) {
            return Optional.of("the option -n");
        } else if (properties.containsKey(AddressCheck.NAME_SERVERS)) {
            return Optional.empty();
        }
        return Optional.of(
                System.getProperty("rocketmq.namesrv.addr") == null ? "NAMESRV_ADDR" : "-Drocketmq.namesrv.addr");
    }

    /** The configuration that a start would build if the file had these values too. It shares no object with this one, and is unchecked. */
    BrokerSettings with(Map<String, String> values) {
        Properties changed = new Properties();
        changed.putAll(properties);
        changed.putAll(values);
        return of(file, changed, List.of());
    }

    private static BrokerSettings of(Path file, Properties properties, List<String> ofReading) {
        BrokerConfig broker = new BrokerConfig();
        NettyServerConfig server = new NettyServerConfig();
        NettyClientConfig client = new NettyClientConfig();
        AgentStoreConfig store = new AgentStoreConfig();
        AuthConfig auth = new AuthConfig();
        List<Object> parts = List.of(broker, server, client, store, auth);
        server.setListenPort(DEFAULT_PORT);
        store.setHaListenPort(0);
        store.setHaSendHeartbeatInterval(HA_HEARTBEAT_MS);
        List<String> notices = new ArrayList<>(ofReading);
        notices.addAll(TypedValues.settle(properties, parts));
        DataPathDefaults.overrule(properties, RocketMqRelease.running()).ifPresent(notices::add);
        List<String> warnings = DurabilityWarnings.of(properties, keys(parts), parts);
        Properties durable = BrokerDefaults.applyTo(properties);
        parts.forEach(part -> MixAll.properties2Object(durable, part));
        Properties faster = DataPathDefaults.beside(durable, RocketMqRelease.running());
        parts.forEach(part -> MixAll.properties2Object(faster, part));
        store.shortRetention().ifPresent(notices::add);
        store.overruled().ifPresent(notices::add);
        notices.addAll(UncopiedProgress.warnings(parts));
        BrokerSettings settings = new BrokerSettings(
                file,
                broker,
                server,
                client,
                store,
                auth,
                properties,
                List.copyOf(notices),
                warnings,
                UncopiedProgress.keys(parts));
        settings.complete();
        return settings;
    }

    /** RocketMQ's objects, which hold the effective values. */
    List<Object> parts() {
        return List.of(broker, server, client, store, auth);
    }

    /** The keys that have a meaning: RocketMQ looks for a value for each setter. */
    static Set<String> keys(List<Object> parts) {
        Set<String> keys = new TreeSet<>(AgentKeys.ownNames());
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

    /** @param given on the command line, which wins over the file; empty: none */
    private static void useNameServers(Properties properties, String given) {
        if (!given.isEmpty()) {
            properties.setProperty("namesrvAddr", given);
        }
        // Tools that find name servers by a domain read these from the system properties.
        System.setProperty(
                "rocketmq.namesrv.domain", properties.getProperty("rmqAddressServerDomain", "jmenv.tbsite.net"));
        System.setProperty(
                "rocketmq.namesrv.domain.subgroup", properties.getProperty("rmqAddressServerSubGroup", "nsaddr"));
    }

    /** What prevents a start, a line each. */
    List<String> errors() {
        List<String> errors = new ArrayList<>();
        if (!broker.isEnableControllerMode()) {
            errors.add(
                    "enableControllerMode is not true: a broker without controllers needs no agent; start RocketMQ's own"
                            + " mqbroker");
        }
        if (store.isEnableDLegerCommitLog() || store.isDuplicationEnable()) {
            errors.add("enableControllerMode cannot be combined with enableDLegerCommitLog or duplicationEnable");
        }
        if (broker.getRocketmqHome() == null) {
            errors.add("ROCKETMQ_HOME is not set");
        }
        errors.addAll(AgentConfig.mistakes(properties));
        errors.addAll(CredentialsCheck.errors(properties));
        AclCheck.error(properties, RocketMqRelease.running()).ifPresent(errors::add);
        errors.addAll(AddressCheck.errors(properties, broker.getNamesrvAddr()));
        return errors;
    }

    /** The errors that the other configuration does not have. Both have those that come from this machine, such as a deleted program. */
    List<String> errorsBeyond(BrokerSettings other) {
        List<String> errors = errors();
        errors.removeAll(other.errors());
        return errors;
    }

    private void complete() {
        if (store.getHaListenPort() <= 0) {
            store.setHaListenPort(server.getListenPort() + 1);
        }
        broker.setInBrokerContainer(false);
        // Set whatever the file says: no client is to find a master here before this broker is one.
        broker.setBrokerId(-1);
        store.setBrokerRole(BrokerRole.SLAVE);
        if (broker.getNamesrvAddr() != null) {
            // RocketMQ would take a space after a semicolon for a part of the host's name.
            broker.setNamesrvAddr(String.join(";", NameServerList.parse(broker.getNamesrvAddr())));
        }
        auth.setConfigName(broker.getBrokerName());
        auth.setClusterName(broker.getBrokerClusterName());
        auth.setAuthConfigPath(Path.of(store.getStorePathRootDir(), "config").toString());
    }

    /** Whether the broker has ACL 1.0 or 2.0 enabled. */
    public boolean checksClients() {
        return auth.isAuthenticationEnabled() || auth.isAuthorizationEnabled() || hasAcl1();
    }

    public boolean hasAcl1() {
        // It has no getter from 5.3.3 on.
        return Boolean.parseBoolean(properties.getProperty("aclEnable", "").strip());
    }

    /** The values now: an operator can change most of them while the broker runs. */
    public DurabilitySettings durability(AgentConfig agent) {
        return DurabilitySettings.newBuilder()
                .setAllAck(store.wantsAllInSync())
                .setSyncFlush(store.getFlushDiskType() == FlushDiskType.SYNC_FLUSH)
                .setMinInSyncReplicas(Math.max(0, store.getMinInSyncReplicas()))
                .setMinimumFollowsGroup(!store.isMinimumWritten() && store.wantsAllInSync())
                .setInSyncReplicas(Math.max(0, store.getInSyncReplicas()))
                .setCleanForcibly(store.isCleanFileForciblyEnable())
                .setFileReservedHours(Math.max(0, store.configuredRetentionHours()))
                .setResendTruncated(agent.get(AgentKeys.RESEND_TRUNCATED))
                .setAclEnabled(checksClients())
                .addAllWarnings(durabilityWarnings)
                .addAllUnreplicatedFeatures(unreplicatedFeatures)
                .build();
    }

    /** The lines that this broker's file needs before RocketMQ's own launcher starts it. */
    public List<String> missingWithoutAgent() {
        return BrokerDefaults.missingWithoutAgent(properties, BrokerConf.readAsRocketMq(file));
    }

    /** The effective value of each key that has one. */
    SortedMap<String, String> values() {
        SortedMap<String, String> values = new TreeMap<>();
        // A few keys set a field of another name.
        Stream.concat(Stream.of(properties), parts().stream().map(MixAll::object2Properties))
                .forEach(some -> some.stringPropertyNames().forEach(key -> values.put(key, some.getProperty(key))));
        // The program may have been deleted since the start, which must not prevent a change of another key.
        Properties withoutProgram = (Properties) properties.clone();
        withoutProgram.remove(AgentKeys.ROLE_CHANGE_COMMAND.name());
        values.putAll(AgentConfig.effective(withoutProgram));
        return values;
    }

    /** Formats the effective values as lines of a file; secrets are left out. */
    public List<String> lines(BrokerArguments.Print which) {
        return lines(which, Secrets::isSecret);
    }

    /** @param hidden by key and value */
    List<String> lines(BrokerArguments.Print which, BiPredicate<String, String> hidden) {
        SortedMap<String, String> values = new TreeMap<>();
        Set<String> keys = keys(parts());
        for (Object part : parts()) {
            // The values of all fields, some of which no key sets.
            Properties all = MixAll.object2Properties(part);
            all.stringPropertyNames().stream()
                    .filter(keys::contains)
                    .filter(key -> which == BrokerArguments.Print.ALL || isImportant(part.getClass(), key))
                    .forEach(key -> values.put(key, all.getProperty(key)));
        }
        AgentConfig.effective(properties).forEach((key, value) -> {
            if (which == BrokerArguments.Print.ALL || values.containsKey(key)) {
                values.put(key, value);
            }
        });
        values.replace(
                "enableBuildConsumeQueueConcurrently", Boolean.toString(store.isEnableBuildConsumeQueueConcurrently()));
        List<String> lines = new ArrayList<>(values.entrySet().stream()
                .map(entry -> hidden.test(entry.getKey(), entry.getValue())
                        ? "# " + entry.getKey() + "=" + Secrets.NOT_SHOWN
                        : BrokerConf.line(entry.getKey(), entry.getValue()))
                .toList());
        if (!store.isMinimumWritten() && store.wantsAllInSync()) {
            lines.add("# minInSyncReplicas is unset, so it becomes at least 2 once three replicas have been in sync.");
        }
        if (!store.hasWrittenRetention()) {
            lines.add("# fileReservedTime is unset, so unconsumed messages stay longer while the disk has room.");
        }
        List<String> chosen = values.keySet().stream()
                .filter(key -> properties.containsKey(key)
                        && RewrittenFile.DEFAULT_LINES.contains(BrokerConf.line(key, values.get(key))))
                .map(key -> BrokerConf.chosenLine(key, values.get(key)))
                .toList();
        if (which == BrokerArguments.Print.ALL && !chosen.isEmpty()) {
            lines.add(
                    "# The file has chosen these defaults of RocketMQ. Without spaces they would count as unset in this list.");
            lines.addAll(chosen);
        }
        return lines;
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
