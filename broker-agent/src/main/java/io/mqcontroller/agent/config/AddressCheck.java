package io.mqcontroller.agent.config;

import io.mqcontroller.shared.net.Addresses;
import io.mqcontroller.shared.net.NameServerList;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Finds addresses of a broker and of its name servers that have an unusable form. It looks nothing up, because a name may appear later. */
@NullMarked
final class AddressCheck {
    static final String NAME_SERVERS = "namesrvAddr";

    private AddressCheck() {}

    /**
     * A line for each error.
     *
     * @param nameServers the effective list, which need not come from the file
     */
    static List<String> errors(Properties conf, @Nullable String nameServers) {
        List<String> errors = new ArrayList<>();
        if (nameServers != null && !nameServers.isBlank()) {
            NameServerList.error(nameServers).ifPresent(error -> errors.add(NAME_SERVERS + " " + error));
        }
        for (String key : List.of("brokerIP1", "brokerIP2")) {
            String host = conf.getProperty(key);
            if (host != null && !Addresses.isNameOrIp(host.strip())) {
                errors.add(key + " must be one IP address or host name of this machine, without a port, not \"" + host
                        + "\"");
            }
        }
        return errors;
    }
}
