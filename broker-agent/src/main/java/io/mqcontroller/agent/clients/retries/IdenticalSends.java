package io.mqcontroller.agent.clients.retries;

import io.mqcontroller.agent.clients.requests.SendField;
import java.util.Collection;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import org.apache.rocketmq.common.message.MessageDecoder;
import org.apache.rocketmq.remoting.protocol.RemotingCommand;
import org.jspecify.annotations.NullMarked;

/**
 * Finds the forwarded sends that a commit log may not tell apart: one message, sent repeatedly within a millisecond, alone or in batches.
 * A repetition of one could join the copy of another, and two acknowledgements would stand for one message. For any thread.
 */
@NullMarked
public final class IdenticalSends {
    /** Identical sends arrive together. */
    private static final int MAX_REMEMBERED = 16_384;

    /** A collision only prevents a repetition. */
    private record Key(long bornWallMs, int idHash) {}

    private final Map<Key, AtomicInteger> recent = new LinkedHashMap<>();

    /** Returns whether no other send has this one's time and one of its message ids. Later arrivals can change that. */
    BooleanSupplier add(RemotingCommand send) {
        long bornWallMs = SendField.BORN.numberIn(send);
        Set<Key> keys = new HashSet<>();
        Map<String, String> properties = MessageDecoder.string2messageProperties(SendField.PROPERTIES.in(send));
        keys.add(new Key(bornWallMs, Objects.hashCode(properties.get("UNIQ_KEY"))));
        if (Boolean.parseBoolean(SendField.BATCH.in(send))) {
            CopySearch.partsOfBatch(send.getBody())
                    .forEach(part -> keys.add(new Key(bornWallMs, Objects.hashCode(part.getProperty("UNIQ_KEY")))));
        }
        List<AtomicInteger> counts = count(keys);
        return () -> counts.stream().allMatch(count -> count.get() == 1);
    }

    private synchronized List<AtomicInteger> count(Collection<Key> keys) {
        List<AtomicInteger> counts = keys.stream()
                .map(key -> recent.computeIfAbsent(key, _ -> new AtomicInteger()))
                .toList();
        counts.forEach(AtomicInteger::incrementAndGet);
        Iterator<Key> oldest = recent.keySet().iterator();
        while (recent.size() > MAX_REMEMBERED + keys.size()) {
            oldest.next();
            oldest.remove();
        }
        return counts;
    }
}
