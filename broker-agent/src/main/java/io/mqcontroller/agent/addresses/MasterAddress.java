package io.mqcontroller.agent.addresses;

import io.mqcontroller.agent.core.AddressPlacement;
import io.mqcontroller.agent.core.AddressPlacement.Step;
import io.mqcontroller.agent.jobs.Job;
import io.mqcontroller.agent.jobs.JobKind;
import io.mqcontroller.agent.jobs.TaskQueue;
import io.mqcontroller.agent.runtime.Clock;
import io.mqcontroller.agent.runtime.MovingAddress;
import io.mqcontroller.agent.runtime.OutsideCommand;
import java.io.IOException;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * An IP address that moves with the master: its agent puts it on the interface that has the broker's own address, and tells the
 * neighbours. Who knows the master by it need not look for the next one, even when a whole machine has gone.
 */
public final class MasterAddress implements MovingAddress {
    private static final String KEY = "masterAddress";

    private final String address;
    private final String device;
    private final BooleanSupplier serves;
    private final Consumer<String> closeConsumers;
    private final Consumer<String> complaints;
    private final Commands commands;
    private final TaskQueue steps = new TaskQueue(JobKind.PLACE_VIRTUAL_IP);
    private final Clock clock = new Clock();
    /** Belongs to {@link #steps}. */
    private final AddressPlacement placement = new AddressPlacement();

    private volatile boolean held;
    private volatile boolean announcementFails;

    /** Runs a program as {@link OutsideCommand#run} does. Tests use another one, because they must not change the network. */
    interface Commands {
        boolean run(String name, List<String> command, Consumer<String> complaints);
    }

    /**
     * @param address an IPv4 address
     * @param own the broker's
     * @param serves whether the broker may take writes
     * @param closeConsumers closes their connections to an address of this broker's; who only listens there would wait forever
     * @throws IllegalArgumentException if no interface has the broker's address
     */
    public MasterAddress(
            String address,
            String own,
            BooleanSupplier serves,
            Consumer<String> closeConsumers,
            Consumer<String> complaints) {
        this(address, own, serves, closeConsumers, complaints, OutsideCommand::run);
    }

    MasterAddress(
            String address,
            String own,
            BooleanSupplier serves,
            Consumer<String> closeConsumers,
            Consumer<String> complaints,
            Commands commands) {
        this.commands = commands;
        this.address = address;
        this.serves = serves;
        this.closeConsumers = closeConsumers;
        this.complaints = complaints;
        try {
            NetworkInterface carrier = NetworkInterface.getByInetAddress(InetAddress.getByName(own));
            if (carrier == null) {
                throw new IllegalArgumentException(KEY + " needs an interface that has brokerIP1, and none has " + own);
            }
            device = carrier.getName();
        } catch (IOException e) {
            throw new IllegalArgumentException(KEY + " needs an interface that has brokerIP1: " + e.getMessage(), e);
        }
    }

    /** From now on the address is only where it belongs. */
    @Override
    public void start() {
        new Job(JobKind.PLACE_VIRTUAL_IP).repeatOn(steps, 0, JobKind.PLACE_VIRTUAL_IP.periodMs(), this::look);
    }

    @Override
    public String address(int listenPort) {
        return address + ":" + listenPort;
    }

    /** Whether this broker is master by it. */
    @Override
    public boolean isHeld() {
        return held;
    }

    /** Puts it here, if that is allowed. The neighbours are told meanwhile. */
    @Override
    public void take(int masterEpoch) {
        CompletableFuture.runAsync(
                        () -> {
                            placement.becomeMaster(clock.nowMs());
                            look();
                            held = isHere();
                        },
                        steps)
                .join();
    }

    /** Another one is master, or will be: it is not this broker's any more, and leaves the interface soon, if it was there. */
    @Override
    public void letGo() {
        held = false;
        steps.offer(() -> {
            placement.endMaster();
            held = false; // It may have been about to be taken.
        });
    }

    /** What takes it off the interface. */
    @Override
    public List<String> letGoCommand() {
        return List.of("ip", "address", "delete", address + "/32", "dev", device);
    }

    /** Takes it off at once, if it is still here: nobody serves its clients on this machine any more. */
    @Override
    public void close() {
        steps.shutdownNow();
        if (isHere()) {
            commands.run(KEY, letGoCommand(), complaints);
        }
    }

    private void look() {
        Step step = next();
        if (step == Step.PUT) {
            run(List.of("ip", "address", "replace", address + "/32", "dev", device));
            step = next();
        }
        if (step == Step.ANNOUNCE) {
            // Takes a second, in which the address may have to be removed.
            JobKind.ANNOUNCE_VIRTUAL_IP.execute(this::announce);
        } else if (step == Step.REMOVE) {
            closeConsumers.accept(address);
            run(letGoCommand());
        }
    }

    /** A failure does not end the later announcements: some releases of arping exit with 1 whenever no neighbour replies. */
    private void announce() {
        List<String> command = List.of("arping", "-q", "-U", "-c", "1", "-I", device, address);
        announcementFails = !commands.run(KEY, command, problem -> {
            if (!announcementFails) {
                complaints.accept(
                        problem + "; announcements continue, and their failures are not logged until one succeeds");
            }
        });
    }

    private Step next() {
        return placement.next(clock.nowMs(), isHere(), serves.getAsBoolean());
    }

    private boolean isHere() {
        try {
            return NetworkInterface.getByInetAddress(InetAddress.getByName(address)) != null;
        } catch (IOException e) {
            return false;
        }
    }

    private void run(List<String> command) {
        if (!commands.run(KEY, command, complaints)) {
            steps.offer(placement::giveUp);
        }
    }
}
