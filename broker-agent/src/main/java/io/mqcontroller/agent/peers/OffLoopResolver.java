package io.mqcontroller.agent.peers;

import io.mqcontroller.agent.jobs.JobKind;
import io.netty.resolver.AddressResolver;
import io.netty.resolver.AddressResolverGroup;
import io.netty.resolver.InetNameResolver;
import io.netty.util.NetUtil;
import io.netty.util.concurrent.EventExecutor;
import io.netty.util.concurrent.Promise;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import org.jspecify.annotations.NullMarked;

/**
 * Resolves host names for RocketMQ's client, each on a thread of a lane. That client has one I/O thread, so a lookup there that times
 * out would stall the broker's calls to all other replicas and name servers.
 */
@NullMarked
public final class OffLoopResolver extends AddressResolverGroup<InetSocketAddress> {
    private final Lookup lookup;

    /** At most one for each name, so that a silent name service costs few threads. */
    private final Map<String, CompletableFuture<List<InetAddress>>> running = new ConcurrentHashMap<>();

    /** Asks the name service, and blocks. */
    public interface Lookup {
        InetAddress[] addressesOf(String host) throws UnknownHostException;
    }

    /** @param lookup the JDK's, which reads the machine's configuration as every other connection does */
    public OffLoopResolver(Lookup lookup) {
        this.lookup = lookup;
    }

    @Override
    protected AddressResolver<InetSocketAddress> newResolver(EventExecutor loop) {
        return new InetNameResolver(loop) {
            @Override
            protected void doResolve(String host, Promise<InetAddress> promise) {
                complete(host, promise, all -> all.get(0));
            }

            @Override
            protected void doResolveAll(String host, Promise<List<InetAddress>> promise) {
                complete(host, promise, all -> all);
            }
        }.asAddressResolver();
    }

    private <T> void complete(String host, Promise<T> promise, Function<List<InetAddress>, T> choice) {
        begin(host).whenComplete((addresses, failure) -> {
            if (failure == null) {
                promise.trySuccess(choice.apply(addresses));
            } else {
                promise.tryFailure(failure);
            }
        });
    }

    private CompletableFuture<List<InetAddress>> begin(String host) {
        CompletableFuture<List<InetAddress>> result = new CompletableFuture<>();
        CompletableFuture<List<InetAddress>> earlier = running.putIfAbsent(host, result);
        if (earlier != null) {
            return earlier;
        }
        if (NetUtil.isValidIpV4Address(host) || NetUtil.isValidIpV6Address(host)) {
            look(host, result);
        } else {
            JobKind.LOOK_UP_HOST.execute(() -> look(host, result));
        }
        return result;
    }

    private void look(String host, CompletableFuture<List<InetAddress>> result) {
        try {
            List<InetAddress> addresses = List.of(lookup.addressesOf(host));
            running.remove(host);
            result.complete(addresses);
        } catch (UnknownHostException | RuntimeException e) {
            running.remove(host);
            result.completeExceptionally(e);
        }
    }
}
