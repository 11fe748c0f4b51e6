package io.mqcontroller.agent.runtime;

import java.io.IOException;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Properties;
import java.util.function.Function;

/** Checks before the start that the machine and the broker's own addresses can work with {@code masterAddress}, the virtual IP. */
public final class VirtualIpSetup {
    private VirtualIpSetup() {}

    /**
     * The reasons why the virtual IP would not work, a line each; empty if none is configured.
     *
     * @param path the value of {@code PATH}; null if it is not set
     */
    static List<String> errors(Properties conf, String path) {
        String virtualIp = value(conf, "masterAddress");
        if (virtualIp.isEmpty()) {
            return List.of();
        }
        List<String> errors = new ArrayList<>();
        missing("ip", "iproute2", "to move the address", path).ifPresent(errors::add);
        missing("arping", "iputils-arping", "to announce a failover to the network", path)
                .ifPresent(errors::add);
        String bound = value(conf, "bindAddress");
        if (!bound.isEmpty() && !isWildcard(bound)) {
            errors.add("masterAddress cannot be used with bindAddress=" + bound + ": the broker must listen on both "
                    + virtualIp + " and its own address; remove bindAddress or set it to 0.0.0.0");
        }
        if (value(conf, "brokerIP1").equals(virtualIp)) {
            errors.add("brokerIP1 and masterAddress are both " + virtualIp
                    + ", which moves with the master; set brokerIP1 to this machine's own address");
        }
        return errors;
    }

    /**
     * Sets {@code brokerIP1} and {@code brokerIP2} where they are not configured and RocketMQ has guessed the virtual IP. That
     * address is still on the machine when a master restarts quickly, and leaves it at the next failover.
     *
     * @param guessed RocketMQ's default for both keys
     * @return a line for each key that was set
     * @throws IllegalArgumentException if the machine has no address to take instead
     */
    public static List<String> replaceGuess(Properties conf, String guessed) {
        return replaceGuess(conf, guessed, VirtualIpSetup::addressesOfInterfaceWith);
    }

    static List<String> replaceGuess(Properties conf, String guessed, Function<String, List<String>> addressesBeside) {
        if (!value(conf, "masterAddress").equals(guessed)) {
            return List.of();
        }
        List<String> notices = new ArrayList<>();
        for (String key : List.of("brokerIP1", "brokerIP2")) {
            if (value(conf, key).isEmpty()) {
                String own = key.equals("brokerIP1")
                        ? onlyOther(guessed, addressesBeside.apply(guessed))
                        : value(conf, "brokerIP1");
                conf.setProperty(key, own);
                notices.add(key + " is not set, and RocketMQ's guess " + guessed + " is masterAddress; using " + own);
            }
        }
        return notices;
    }

    /** The agent puts the virtual IP on the interface that has {@code brokerIP1}, so a single other address there is that one. */
    private static String onlyOther(String virtualIp, List<String> addresses) {
        List<String> others =
                addresses.stream().filter(address -> !address.equals(virtualIp)).toList();
        if (others.size() != 1) {
            throw new IllegalArgumentException("brokerIP1 is not set, and RocketMQ's guess " + virtualIp
                    + " is masterAddress; set brokerIP1 to this machine's own address");
        }
        return others.get(0);
    }

    private static List<String> addressesOfInterfaceWith(String address) {
        try {
            NetworkInterface device = NetworkInterface.getByInetAddress(InetAddress.getByName(address));
            return device == null
                    ? List.of()
                    : device.inetAddresses()
                            .filter(Inet4Address.class::isInstance)
                            .map(InetAddress::getHostAddress)
                            .toList();
        } catch (IOException e) {
            return List.of();
        }
    }

    private static Optional<String> missing(String program, String debianPackage, String purpose, String path) {
        return OutsideCommand.isInstalled(program, path)
                ? Optional.empty()
                : Optional.of("masterAddress needs the program " + program + " " + purpose
                        + ", and it is not on the PATH; install " + debianPackage + ", or remove masterAddress");
    }

    private static boolean isWildcard(String host) {
        try {
            return InetAddress.getByName(host).isAnyLocalAddress();
        } catch (UnknownHostException e) {
            return false;
        }
    }

    private static String value(Properties conf, String key) {
        return conf.getProperty(key, "").strip();
    }
}
