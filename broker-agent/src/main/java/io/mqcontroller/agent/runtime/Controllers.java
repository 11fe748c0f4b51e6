package io.mqcontroller.agent.runtime;

import io.mqcontroller.agent.core.AddressList;
import io.mqcontroller.agent.core.AgentKeys;
import io.mqcontroller.agent.core.ControllerList;
import io.mqcontroller.proto.controller.ClientFrame;
import io.mqcontroller.shared.broker.StoreFiles;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Properties;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * Knows where a broker finds the controllers: at the seeds in {@code controllerAddr}, and at the addresses that their leader has named to
 * this process or to an earlier one. A seed that stands for all controllers is looked up; other names are resolved when they are dialled.
 * Only {@link #save} changes the store. Any thread.
 */
@NullMarked
public final class Controllers {
    private final Supplier<String> controllerAddr;
    private final boolean lookUp;
    private final ControllersFile file;
    private volatile ControllerList named;
    private volatile List<String> lastSeeds = List.of();

    /** @param controllerAddr the value of this key now, for it may be changed while the broker runs */
    public Controllers(Supplier<String> controllerAddr, boolean lookUp, Path store) {
        this.controllerAddr = controllerAddr;
        this.lookUp = lookUp;
        file = new ControllersFile(store, parse(controllerAddr));
        named = file.read();
    }

    /** The controllers of a broker with this configuration file. */
    public static Controllers of(Properties conf) {
        String controllerAddr = conf.getProperty(AgentKeys.CONTROLLERS.name(), "");
        String lookUp = conf.getProperty(AgentKeys.LOOK_UP_CONTROLLERS.name(), "");
        return new Controllers(
                () -> controllerAddr,
                Boolean.parseBoolean(lookUp.strip()),
                StoreFiles.of(conf).root());
    }

    static List<String> parse(Supplier<String> controllerAddr) {
        String text = controllerAddr.get();
        return AddressList.parse(text == null ? "" : text);
    }

    /** The seeds now. May wait for the name service. Empty when that does not know the name: the caller keeps those that it had. */
    List<String> seeds() {
        List<String> configured = parse(controllerAddr);
        List<String> seeds =
                lookUp ? configured.stream().flatMap(Controllers::lookedUp).toList() : configured;
        lastSeeds = seeds.isEmpty() ? lastSeeds : seeds;
        return seeds;
    }

    private static Stream<String> lookedUp(String name) {
        try {
            return HostLookup.resolve(name).stream()
                    .map(found -> found.getAddress().getHostAddress() + ":" + found.getPort());
        } catch (IOException notNow) {
            return Stream.empty();
        }
    }

    /** All addresses, the preferred ones first. Some may never respond. May wait for the name service. */
    public List<String> addresses() {
        List<String> seeds = seeds();
        ControllerList now = named;
        return Stream.concat(now.preferred(seeds).stream(), now.reserve(seeds).stream())
                .toList();
    }

    /** The same without the seeds that have proven to be unnecessary. */
    List<String> current() {
        ControllerList now = named;
        return now.direct() ? now.members() : addresses();
    }

    /**
     * The first frame for a connection to this address. An address of the reserve may have passed to a controller of another cluster,
     * which then rejects the hello. Does not block.
     */
    public ClientFrame hello(String address, String softwareVersion) {
        ControllerList now = named;
        ClientFrame.Builder hello = ControllerCodec.hello(softwareVersion).toBuilder();
        if (now.reserve(lastSeeds).contains(address)) {
            hello.getHelloBuilder().setControllerCluster(now.cluster());
        }
        return hello.build();
    }

    ControllerList named() {
        return named;
    }

    /** Returns whether the list has changed. An empty one changes nothing. For one thread. */
    boolean learn(ControllerList controllers) {
        boolean changed = !controllers.members().isEmpty() && !controllers.equals(named);
        if (changed) {
            named = controllers;
        }
        return changed;
    }

    /** Writes the list to the store, or deletes one that no longer holds. Waits for the disk. */
    void save() throws IOException {
        file.write(named);
    }
}
