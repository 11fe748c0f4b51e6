package io.mqcontroller.controller.state;

import io.mqcontroller.shared.net.Addresses;
import java.util.Objects;
import java.util.OptionalLong;

/**
 * A broker of a group, as replicated.
 *
 * @param address where the broker listens, {@code host:port}; an attribute that may change, never the identity
 * @param registerCheckCode code with which the broker applied for its id, by which a retry is recognised. Empty for a
 *     replica that was adopted after the controllers had lost their data
 * @param agent whether an agent hosts it, as it said when it last registered: such a master may hold a lease
 * @param drained whether it should be master only if no other replica can be
 * @param partedAt from this offset on its log has messages from before controller mode that the group's first master
 *     did not have
 * @param mark what its commit log is known to have held
 * @param drainedAtWallMs when its drain began; 0 if it is not drained, or the time is not known
 * @param binding from where its broker may speak for it
 */
public record Replica(
        BrokerId id,
        String address,
        String registerCheckCode,
        boolean agent,
        boolean drained,
        OptionalLong partedAt,
        LogMark mark,
        long drainedAtWallMs,
        Binding binding) {
    public Replica {
        Objects.requireNonNull(id, "id");
        Objects.requireNonNull(address, "address");
        Objects.requireNonNull(registerCheckCode, "registerCheckCode");
        Objects.requireNonNull(partedAt, "partedAt");
        Objects.requireNonNull(mark, "mark");
        Objects.requireNonNull(binding, "binding");
    }

    /** A replica without a binding. */
    public Replica(
            BrokerId id,
            String address,
            String registerCheckCode,
            boolean agent,
            boolean drained,
            OptionalLong partedAt,
            LogMark mark,
            long drainedAtWallMs) {
        this(id, address, registerCheckCode, agent, drained, partedAt, mark, drainedAtWallMs, Binding.NONE);
    }

    /** The host part of its address. */
    public String host() {
        return Addresses.machine(address);
    }

    Replica drained(boolean isDrained, long atWallMs) {
        return new Replica(id, address, registerCheckCode, agent, isDrained, partedAt, mark, atWallMs, binding);
    }

    Replica partedAt(OptionalLong offset) {
        return new Replica(id, address, registerCheckCode, agent, drained, offset, mark, drainedAtWallMs, binding);
    }

    Replica marked(LogMark newMark) {
        return new Replica(id, address, registerCheckCode, agent, drained, partedAt, newMark, drainedAtWallMs, binding);
    }

    Replica bound(Binding newBinding) {
        return new Replica(id, address, registerCheckCode, agent, drained, partedAt, mark, drainedAtWallMs, newBinding);
    }

    /** This replica after a registration. */
    public Replica registered(String newAddress, boolean byAgent) {
        return new Replica(
                id, newAddress, registerCheckCode, byAgent, drained, partedAt, mark, drainedAtWallMs, binding);
    }

    /** This replica as controllers know it that did not assign its id. */
    public Replica adopted() {
        return new Replica(
                id, address, "", agent, drained, OptionalLong.empty(), LogMark.NONE, drainedAtWallMs, binding);
    }
}
