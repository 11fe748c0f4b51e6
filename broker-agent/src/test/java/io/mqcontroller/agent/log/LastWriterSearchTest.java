package io.mqcontroller.agent.log;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.mqcontroller.agent.core.replica.LastWriter;
import java.net.InetSocketAddress;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import org.apache.rocketmq.common.message.MessageAccessor;
import org.apache.rocketmq.common.message.MessageConst;
import org.apache.rocketmq.common.message.MessageDecoder;
import org.apache.rocketmq.common.message.MessageExt;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@NullMarked
class LastWriterSearchTest implements OwnLog {

    private static final InetSocketAddress OWN = new InetSocketAddress("10.0.0.1", 10911);
    private static final InetSocketAddress OTHER = new InetSocketAddress("10.0.0.2", 10911);

    private final NavigableMap<Long, byte[]> messages = new TreeMap<>();
    private long end;

    private void store(InetSocketAddress host, String property) throws Exception {
        MessageExt message = new MessageExt();
        message.setTopic("orders");
        message.setBody(new byte[1]);
        message.setBornHost(new InetSocketAddress("10.0.0.9", 1));
        message.setStoreHost(host);
        MessageAccessor.putProperty(message, property, "1");
        byte[] bytes = MessageDecoder.encode(message, false);
        messages.put(end, bytes);
        end += bytes.length;
    }

    private void assertWriter(String address, boolean isThisBroker) throws Exception {
        assertEquals(Optional.of(new LastWriter(address, isThisBroker)), LastWriterSearch.in(this, OWN));
    }

    @Test
    void theLastMessageDecidesByItsHostAndItsPort() throws Exception {
        assertEquals(Optional.empty(), LastWriterSearch.in(this, OWN));

        store(OTHER, "order");
        assertWriter("10.0.0.2:10911", false);
        store(OWN, "order");
        assertWriter("10.0.0.1:10911", true);
        store(new InetSocketAddress("10.0.0.1", 10921), "order");
        assertWriter("10.0.0.1:10921", false);
    }

    @ParameterizedTest
    @ValueSource(strings = {MessageConst.PROPERTY_REAL_TOPIC, MessageConst.PROPERTY_TIMER_DEQUEUE_MS})
    void aCopyThatNamesAnEarlierMasterCountsOnlyIfThereIsNothingElse(String property) throws Exception {
        store(OWN, property);
        assertWriter("10.0.0.1:10911", true);

        store(OTHER, "order");
        store(OWN, property);
        assertWriter("10.0.0.2:10911", false);
    }

    @Override
    public long begin() {
        return 0;
    }

    @Override
    public long end() {
        return end;
    }

    @Override
    public long fileSize() {
        return 1 << 20;
    }

    @Override
    public long sizeAt(long offset) {
        return messageAt(offset).length;
    }

    @Override
    public byte[] messageAt(long offset) {
        return messages.getOrDefault(offset, new byte[0]);
    }

    @Override
    public OptionalLong lastIntactMessage(long before) {
        Map.Entry<Long, byte[]> last = messages.lowerEntry(before);
        return last == null ? OptionalLong.empty() : OptionalLong.of(last.getKey());
    }

    @Override
    public long surelyWholeUntil() {
        return end;
    }
}
