package io.mqcontroller.benchmark.compare;

import io.mqcontroller.aged.AgedStore;
import io.mqcontroller.aged.Trait;
import io.mqcontroller.it.application.ReferenceCluster;
import io.mqcontroller.it.broker.Broker;
import io.mqcontroller.it.cluster.TestCluster;
import io.mqcontroller.it.remoting.Answer;
import io.mqcontroller.it.remoting.RemotingClient;
import io.mqcontroller.it.remoting.RemotingFrame;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import javax.net.SocketFactory;
import org.apache.rocketmq.acl.common.AclClientRPCHook;
import org.apache.rocketmq.acl.common.SessionCredentials;
import org.apache.rocketmq.common.filter.ExpressionType;
import org.apache.rocketmq.common.sysflag.PullSysFlag;
import org.apache.rocketmq.remoting.protocol.RemotingCommand;
import org.apache.rocketmq.remoting.protocol.RequestCode;
import org.apache.rocketmq.remoting.protocol.ResponseCode;
import org.apache.rocketmq.remoting.protocol.header.PullMessageRequestHeader;

/** Gives a broker the memory of a busy master in production: RocketMQ's heap of 8 GiB, and 8 GiB of commit log that it has served. */
final class LargeMaster {
    /** A read of a mapped file maps at least this much around it, so one read of each message maps the whole log. */
    private static final int MESSAGE_BYTES = 64 << 10;

    private static final int MESSAGES = (int) ((8L << 30) / MESSAGE_BYTES);
    private static final int TIMEOUT_MS = 60_000;

    /** The large heap, and the other processes of its cluster. The kernel can drop the log's pages, which are never dirty. */
    private static final long NEEDED_KIBIBYTES = 14L << 20;

    private LargeMaster() {}

    static boolean fitsIntoMemory(int clusters) throws IOException {
        return Files.readAllLines(Path.of("/proc/meminfo")).stream()
                .filter(line -> line.startsWith("MemAvailable:"))
                .anyMatch(line -> Long.parseLong(line.replaceAll("\\D", "")) >= clusters * NEEDED_KIBIBYTES);
    }

    static void configure(TestCluster.Builder builder) {
        builder.brokerKey("enablePropertyFilter", "true");
    }

    /** Writes the log once. The replicas share its full files, which never change, as hard links. */
    static void writeStores(TestCluster cluster) {
        Broker first = cluster.brokers().getFirst();
        // RocketMQ's controller begins with epoch 1, whatever the log holds.
        Set<Trait> traits = cluster.controllers().kind().isOurs() ? Set.of(Trait.MANY_EPOCHS) : Set.of();
        first.beginWith(new AgedStore(traits, 1, MESSAGES + 1, MESSAGE_BYTES, 0, System.currentTimeMillis()));
        first.prepareStore();
        try (Stream<Path> tree = Files.walk(first.store())) {
            List<Path> files = tree.filter(Files::isRegularFile).sorted().toList();
            List<Path> log = files.stream()
                    .filter(file -> file.startsWith(first.store().resolve("commitlog")))
                    .toList();
            for (Broker other : cluster.brokers().subList(1, cluster.brokers().size())) {
                for (Path file : files) {
                    Path copy = other.store().resolve(first.store().relativize(file));
                    Files.createDirectories(copy.getParent());
                    if (log.contains(file) && !file.equals(log.getLast())) {
                        Files.createLink(copy, file);
                    } else {
                        Files.copy(file, copy, StandardCopyOption.COPY_ATTRIBUTES);
                    }
                }
            }
            PageCache.sync(first);
            System.out.println("wrote " + log.size() + " files of the commit log");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Starts it with the heap of RocketMQ's launcher. Its next start has the heap of ours again. */
    static void start(Broker broker) {
        broker.addJvmOption("-Xms8g -Xmx8g -XX:+AlwaysPreTouch");
        broker.start();
        broker.addJvmOption("-Xms1g -Xmx1g -XX:-AlwaysPreTouch");
    }

    /**
     * Pulls the whole log with a filter that no message matches. The broker reads each message's properties from its log, but sends
     * nothing, which takes seconds instead of minutes.
     */
    static void serveLog(ReferenceCluster cluster, Broker broker) throws IOException {
        boolean secured = !cluster.adminClientOptions().isEmpty();
        try (RemotingClient client =
                new RemotingClient(broker.address(), secured ? cluster.sockets() : SocketFactory.getDefault())) {
            for (long offset = 0; offset < MESSAGES; ) {
                RemotingCommand pull = pull(offset);
                if (secured) {
                    new AclClientRPCHook(new SessionCredentials(cluster.admin("accessKey"), cluster.admin("secretKey")))
                            .doBeforeRequest(broker.address(), pull);
                }
                RemotingFrame response = client.call(pull.getCode(), pull.getExtFields(), "", TIMEOUT_MS);
                if (response.code() != ResponseCode.PULL_RETRY_IMMEDIATELY
                        || Answer.of(response).number("nextBeginOffset") <= offset) {
                    throw new IOException(broker.address() + " did not filter its log from message " + offset
                            + ": code " + response.code() + ", " + response.remark());
                }
                offset = Answer.of(response).number("nextBeginOffset");
            }
        }
    }

    private static RemotingCommand pull(long offset) {
        PullMessageRequestHeader header = new PullMessageRequestHeader();
        header.setTopic(AgedStore.topic(0));
        header.setConsumerGroup(AgedStore.readersOf(header.getTopic()));
        header.setQueueId(0);
        header.setQueueOffset(offset);
        header.setMaxMsgNums(32);
        header.setSysFlag(PullSysFlag.buildSysFlag(false, false, true, false));
        header.setCommitOffset(0L);
        header.setSuspendTimeoutMillis(0L);
        header.setExpressionType(ExpressionType.SQL92);
        header.setSubscription("absent IS NOT NULL");
        header.setSubVersion(0L);
        RemotingCommand request = RemotingCommand.createRequestCommand(RequestCode.PULL_MESSAGE, header);
        request.makeCustomHeaderToNet();
        return request;
    }
}
