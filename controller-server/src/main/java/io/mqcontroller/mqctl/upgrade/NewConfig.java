package io.mqcontroller.mqctl.upgrade;

import io.mqcontroller.controller.config.RocketMqKeys;
import java.util.List;
import java.util.Properties;

/**
 * Holds a {@code broker.conf} for controller mode as each of the two launchers reads it.
 *
 * @param name as the user named the file
 * @param withAgent as {@code bin/mqbroker} reads it
 * @param withoutAgent as RocketMQ's own launcher reads it
 */
public record NewConfig(String name, Properties withAgent, Properties withoutAgent) {
    /** RocketMQ's keys that have another value under its own launcher, sorted. */
    List<String> differingKeys() {
        return RocketMqKeys.all().stream()
                .filter(key -> !BrokerFacts.valueIn(withAgent, key).equals(BrokerFacts.valueIn(withoutAgent, key)))
                .sorted()
                .toList();
    }
}
