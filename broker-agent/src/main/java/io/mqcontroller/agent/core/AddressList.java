package io.mqcontroller.agent.core;

import io.mqcontroller.shared.config.ConfigFile;
import io.mqcontroller.shared.net.Addresses;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Parser for the controllers in {@code controllerAddr}. RocketMQ parts them by semicolons alone; with another separator it
 * takes the rest of the line for one address, and the broker knows only some of its controllers.
 */
public final class AddressList {
    /** A member as {@code controllerDLegerPeers} has it. The part behind the id is an address, so it is no host with a dash. */
    private static final Pattern MEMBER = Pattern.compile("[^-]+-((?:[0-9]{1,3}(?:\\.[0-9]{1,3}){3}|\\[.+]):[0-9]+)");

    private AddressList() {}

    public static List<String> parse(String text) {
        return ConfigFile.addresses(text).stream()
                .map(address -> MEMBER.matcher(address).replaceFirst("$1"))
                .distinct()
                .toList();
    }

    /** Checks only the form: a broker starts although one of its controllers cannot be reached. */
    static List<String> parseChecked(String text) {
        List<String> addresses = parse(text);
        if (addresses.isEmpty() || !addresses.stream().allMatch(Addresses::isDialable)) {
            throw new IllegalArgumentException("must be the host:port of each controller, separated by semicolons");
        }
        return addresses;
    }

    static String checked(String address) {
        if (!Addresses.isValid(address)) {
            throw new IllegalArgumentException("must be host:port");
        }
        return address;
    }
}
