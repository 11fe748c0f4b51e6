package io.mqcontroller.agent.clients.consumers;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.netty.channel.Channel;
import io.netty.channel.embedded.EmbeddedChannel;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

@NullMarked
class ConsumerNoticesTest {

    private final List<Channel> members = new ArrayList<>();
    private final List<Channel> notified = new ArrayList<>();
    private final Queue<Runnable> timers = new ArrayDeque<>();
    private boolean newMaster = true;
    private final ConsumerNotices notices =
            new ConsumerNotices(() -> newMaster, (member, group) -> notified.add(member), timers::add);

    @Test
    void twentyArrivalsCauseOneNoticeForEachMember() {
        for (int i = 0; i < 20; i++) {
            arrive();
        }
        timers.remove().run();
        assertTrue(notified.isEmpty());

        timers.remove().run();
        assertEquals(20, notified.size());
        assertEquals(Set.copyOf(members), Set.copyOf(notified));
        assertTrue(timers.isEmpty());
    }

    @Test
    void aGroupThatKeepsChangingIsNotifiedToo() {
        arrive();
        for (int i = 0; i < ConsumerNotices.MAX_WAITS; i++) {
            arrive();
            timers.remove().run();
        }
        assertEquals(Set.copyOf(members), Set.copyOf(notified));
    }

    @Test
    void anEstablishedMasterDefersNothing() {
        newMaster = false;
        arrive();
        assertEquals(members, notified);
    }

    private void arrive() {
        members.add(new EmbeddedChannel());
        members.forEach(member -> notices.send(member, "g"));
    }
}
