package io.mqcontroller.server.daemon;

import static io.mqcontroller.shared.log.Quoted.quoted;

import io.netty.bootstrap.Bootstrap;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.epoll.Epoll;
import io.netty.channel.epoll.EpollDomainDatagramChannel;
import io.netty.channel.epoll.EpollIoHandler;
import io.netty.channel.unix.DomainSocketAddress;
import io.netty.util.concurrent.DefaultThreadFactory;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reports readiness and stopping to systemd, for services of {@code Type=notify} (sd_notify(3)). Does nothing without {@code
 * NOTIFY_SOCKET} in the environment.
 *
 * <p>The datagram comes from this process itself. One from {@code systemd-notify} is lost before systemd 246 (RHEL 8 has 239):
 * that program ends at once there, and systemd can't find the service of a process that is gone.
 */
final class SystemdNotifier {
    private static final Logger LOG = LoggerFactory.getLogger(SystemdNotifier.class);
    private static final long TIMEOUT_S = 5;

    private final Optional<DomainSocketAddress> systemd;

    /** @param environment of this process */
    SystemdNotifier(Map<String, String> environment) {
        // "@": a socket without a file, whose name begins with a zero byte.
        systemd = Optional.ofNullable(environment.get("NOTIFY_SOCKET"))
                .map(path -> new DomainSocketAddress(path.startsWith("@") ? "\0" + path.substring(1) : path));
    }

    static SystemdNotifier ofThisProcess() {
        return new SystemdNotifier(System.getenv());
    }

    /** Reports that the controller listens. */
    void ready() {
        systemd.ifPresent(address -> tell(address, "READY=1"));
    }

    /** Reports that the controller is stopping. */
    void stopping() {
        systemd.ifPresent(address -> tell(address, "STOPPING=1"));
    }

    private static void tell(DomainSocketAddress systemd, String what) {
        if (!Epoll.isAvailable()) { // Java itself has no datagrams over Unix sockets.
            notTold(systemd, what, Epoll.unavailabilityCause());
            return;
        }
        EventLoopGroup loop = new MultiThreadIoEventLoopGroup(
                1, new DefaultThreadFactory("service-manager", true), EpollIoHandler.newFactory());
        try {
            Channel channel = new Bootstrap()
                    .group(loop)
                    .channel(EpollDomainDatagramChannel.class)
                    .handler(new ChannelInboundHandlerAdapter())
                    .connect(systemd)
                    .sync()
                    .channel();
            channel.writeAndFlush(Unpooled.copiedBuffer(what, StandardCharsets.UTF_8))
                    .get(TIMEOUT_S, TimeUnit.SECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (Exception e) { // sync() throws whatever went wrong, declared or not.
            notTold(systemd, what, e);
        } finally {
            loop.shutdownGracefully(0, TIMEOUT_S, TimeUnit.SECONDS);
        }
    }

    private static void notTold(DomainSocketAddress systemd, String what, Throwable cause) {
        LOG.atWarn()
                .addKeyValue("what", what)
                .addKeyValue("socket", quoted(systemd))
                .addKeyValue("cause", quoted(cause.toString()))
                .log("event=service_manager_not_told");
    }
}
