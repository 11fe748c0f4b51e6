package io.mqcontroller.agent.runtime;

import io.mqcontroller.agent.core.AddressList;
import java.io.IOException;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Reads the addresses of the controllers from the broker's present configuration. A name that stands for all
 * controllers is looked up; other names are resolved when they are dialled.
 */
final class Controllers {
    private final Supplier<String> configured;
    private final boolean lookUp;

    Controllers(Supplier<String> configured, boolean lookUp) {
        this.configured = configured;
        this.lookUp = lookUp;
    }

    /**
     * The addresses now. May wait for the name service. Empty when that does not know the name: the caller keeps the
     * addresses that it had.
     */
    List<String> now() {
        String text = configured.get();
        List<String> addresses = AddressList.parse(text == null ? "" : text);
        return lookUp ? addresses.stream().flatMap(Controllers::lookedUp).toList() : addresses;
    }

    private static Stream<String> lookedUp(String name) {
        try {
            return HostLookup.resolve(name).stream()
                    .map(found -> found.getAddress().getHostAddress() + ":" + found.getPort());
        } catch (IOException notNow) {
            return Stream.empty();
        }
    }
}
