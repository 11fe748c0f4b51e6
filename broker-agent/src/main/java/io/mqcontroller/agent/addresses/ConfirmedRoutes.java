package io.mqcontroller.agent.addresses;

import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import org.apache.rocketmq.remoting.protocol.body.TopicConfigAndMappingSerializeWrapper;
import org.apache.rocketmq.remoting.protocol.statictopic.TopicQueueMappingInfo;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Remembers the routes that one name server has confirmed, and chooses the timestamp of its next data version. For one thread at a time.
 *
 * <p>A name server ignores changed topics under the version that it saw last, so only a new version repairs a call that it has missed.
 * But a new version also undoes {@code mqadmin wipeWritePerm}, so it must not be sent without need.
 */
@NullMarked
final class ConfirmedRoutes {
    private final Map<String, TopicRoute> confirmed = new HashMap<>();
    private @Nullable Registrant registrant;
    private long versionWallMs;

    /** A broker in one role. A name server confirms the topics of a slave without taking them. */
    record Registrant(String address, long brokerId, long epoch) {}

    /** What a name server keeps of a topic. */
    record TopicRoute(
            int readQueues,
            int writeQueues,
            int permission,
            int flags,
            @Nullable TopicQueueMappingInfo mapping) {}

    static Map<String, TopicRoute> routesOf(TopicConfigAndMappingSerializeWrapper topics) {
        Map<String, TopicRoute> routes = new HashMap<>();
        topics.getTopicConfigTable()
                .forEach((name, topic) -> routes.put(
                        name,
                        new TopicRoute(
                                topic.getReadQueueNums(),
                                topic.getWriteQueueNums(),
                                topic.getPerm(),
                                topic.getTopicSysFlag(),
                                topics.getTopicQueueMappingInfoMap().get(name))));
        return routes;
    }

    /** Returns the timestamp under which to send these routes: the last one if all are confirmed, and otherwise the unseen one. */
    long onSending(Registrant sender, Map<String, TopicRoute> routes, long unseenWallMs) {
        if (!sender.equals(registrant)) {
            registrant = sender;
            confirmed.clear();
        }
        routes.forEach((topic, route) -> {
            if (!route.equals(confirmed.get(topic))) {
                // A call that fails may still have arrived.
                confirmed.remove(topic);
                versionWallMs = unseenWallMs;
            }
        });
        return versionWallMs;
    }

    /** @param existing all topics of the broker, so that deleted ones do not accumulate */
    void onConfirmed(Map<String, TopicRoute> routes, Set<String> existing) {
        confirmed.putAll(routes);
        if (confirmed.size() > existing.size()) {
            confirmed.keySet().retainAll(existing);
        }
    }
}
