package io.mqcontroller.agent.core;

import java.util.Objects;
import java.util.Optional;

/**
 * The identity of a broker, as the identity file has it; RocketMQ's own brokers use the same file.
 *
 * @param checkCode there while the id is applied for ({@code <file>-temp}); empty: the id is the broker's permanently
 * @param rejected another broker runs under this id, so this one stays out of its group until an operator decides
 */
public record Identity(String cluster, String brokerName, long brokerId, Optional<String> checkCode, boolean rejected) {
    public Identity {
        Objects.requireNonNull(cluster, "cluster");
        Objects.requireNonNull(brokerName, "brokerName");
        Objects.requireNonNull(checkCode, "checkCode");
        if (brokerId < 1) {
            throw new IllegalArgumentException("a brokerId is 1 or higher: " + brokerId);
        }
    }

    public Identity(String cluster, String brokerName, long brokerId, Optional<String> checkCode) {
        this(cluster, brokerName, brokerId, checkCode, false);
    }

    public Identity asRejected() {
        return new Identity(cluster, brokerName, brokerId, checkCode, true);
    }

    public boolean isFinal() {
        return checkCode.isEmpty();
    }

    @Override
    public String toString() {
        return cluster + "#" + brokerName + "#" + brokerId + (isFinal() ? "" : " (applied for)");
    }
}
