package io.mqcontroller.agent.boot.warmup;

import java.io.IOException;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.net.URISyntaxException;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.jspecify.annotations.NullMarked;

/**
 * Loads, initializes and links the classes that a broker needs in its other role. That runs only static initializers, so it stores, counts
 * and sends nothing.
 */
@NullMarked
final class ClassWarmUp {
    private static final String SUFFIX = ".class";

    /** The agent's other packages serve the start, an operator or another process. */
    private static final Pattern OWN = Pattern.compile(
            "io/mqcontroller/agent/(addresses|boot(?!/warmup)|clients|core|health(?!/diagnostics)|jobs"
                    + "|log(?!/comparison)|metadata|peers|queues(?!/recover)|replication|role|runtime|services)/[^-]+\\.class");

    /** By name, as in {@link JsonWarmUp}. The first two inspect the machine, which takes longer than loading all others. */
    static final List<String> OF_ROCKETMQ = List.of(
            "common.message.MessageClientIDSetter",
            "store.StoreUtil",
            "broker.filter.ExpressionMessageFilter",
            "broker.longpolling.ManyPullRequest",
            "broker.longpolling.PullRequest",
            "broker.mqtrace.SendMessageContext",
            "broker.pagecache.ManyMessageTransfer",
            "broker.processor.SendMessageCallback",
            "broker.util.HookUtils",
            "common.help.FAQUrl",
            "common.message.MessageAccessor",
            "common.message.MessageType",
            "common.stats.MomentStatsItem",
            "common.sysflag.PullSysFlag",
            "common.utils.MessageUtils",
            "remoting.protocol.RequestSource",
            "remoting.protocol.statictopic.TopicQueueMappingContext",
            "store.AppendMessageResult",
            "store.AppendMessageStatus",
            "store.CommitLog$GroupCommitRequest",
            "store.ConsumeQueueExt$CqExtUnit",
            "store.GetMessageStatus",
            "store.PutMessageContext");

    private ClassWarmUp() {}

    /** Whether this entry of the agent's jar is a class to warm up. */
    static boolean covers(String entry) {
        return OWN.matcher(entry).matches();
    }

    static void run() throws IOException, URISyntaxException, ClassNotFoundException {
        for (String name : OF_ROCKETMQ) {
            Class.forName("org.apache.rocketmq." + name);
        }
        Path jar = Path.of(ClassWarmUp.class
                .getProtectionDomain()
                .getCodeSource()
                .getLocation()
                .toURI());
        try (ZipFile entries = new ZipFile(jar.toFile())) {
            // Outer classes come first. Initializing a nested one first could deadlock with a thread that initializes
            // the outer one.
            entries.stream()
                    .map(ZipEntry::getName)
                    .filter(ClassWarmUp::covers)
                    .map(entry ->
                            entry.substring(0, entry.length() - SUFFIX.length()).replace('/', '.'))
                    .sorted()
                    .forEach(name -> link(name, ClassWarmUp.class.getClassLoader()));
        }
    }

    /** Returns whether the class has {@link CallSites}, and all of them are linked now. */
    static boolean link(String name, ClassLoader loader) {
        try {
            Class<?> type = Class.forName(name, true, loader);
            MethodHandles.privateLookupIn(type, MethodHandles.lookup())
                    .findStatic(type, CallSites.LINK_ALL, MethodType.methodType(void.class))
                    .invokeExact();
            return true;
        } catch (ReflectiveOperationException | LinkageError e) {
            // It has none, or serves a feature that this release of RocketMQ lacks.
            return false;
        } catch (Throwable e) {
            throw new IllegalStateException("cannot link " + name, e);
        }
    }
}
