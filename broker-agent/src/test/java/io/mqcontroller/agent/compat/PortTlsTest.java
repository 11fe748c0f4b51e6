package io.mqcontroller.agent.compat;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.ssl.ClientAuth;
import io.netty.handler.ssl.IdentityCipherSuiteFilter;
import io.netty.handler.ssl.JdkSslContext;
import io.netty.handler.ssl.SslContext;
import java.security.GeneralSecurityException;
import java.util.ArrayList;
import java.util.List;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

@NullMarked
class PortTlsTest {
    @Test
    void theSocketsThreadLeavesTheTasksOfAHandshakeToOtherThreads() throws GeneralSecurityException {
        SslContext stock = context(false);
        List<Runnable> tasks = new ArrayList<>();
        EmbeddedChannel port =
                new EmbeddedChannel(new PortTls(() -> stock, () -> tasks::add).newHandler(ByteBufAllocator.DEFAULT));
        EmbeddedChannel client = new EmbeddedChannel(context(true).newHandler(ByteBufAllocator.DEFAULT));

        port.writeInbound(client.<ByteBuf>readOutbound());

        assertEquals(1, tasks.size());
        assertNull(port.readOutbound());
    }

    private static SslContext context(boolean ofClient) throws GeneralSecurityException {
        return new JdkSslContext(
                SSLContext.getDefault(),
                ofClient,
                null,
                IdentityCipherSuiteFilter.INSTANCE,
                null,
                ClientAuth.NONE,
                null,
                false);
    }
}
