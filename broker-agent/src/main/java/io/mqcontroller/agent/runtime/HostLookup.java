package io.mqcontroller.agent.runtime;

import io.mqcontroller.shared.net.Addresses;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.net.UnknownHostException;
import java.util.Arrays;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.NullMarked;

/** Resolves an address when it is used, because a name can move. */
@NullMarked
public final class HostLookup {

    private HostLookup() {}

    /** A name may lead to several machines. Waits for the name service. */
    public static List<InetSocketAddress> resolve(String address) throws IOException {
        if (!Addresses.isValid(address)) {
            throw new IOException("an address is host:port");
        }
        try {
            return Arrays.stream(InetAddress.getAllByName(Addresses.host(address)))
                    .map(machine -> new InetSocketAddress(machine, Addresses.port(address)))
                    .toList();
        } catch (UnknownHostException e) {
            throw new IOException("host " + Addresses.host(address) + " is not known", e);
        }
    }

    /** Whether an address leads to any such machine; false if it is not known. Waits for the name service. */
    public static boolean leadsTo(String address, Predicate<InetAddress> machine) {
        try {
            return resolve(address).stream().map(InetSocketAddress::getAddress).anyMatch(machine);
        } catch (IOException unknown) {
            return false;
        }
    }

    /** Whether this machine has the address. */
    public static boolean isOwn(InetAddress host) {
        try {
            return host.isLoopbackAddress() || NetworkInterface.getByInetAddress(host) != null;
        } catch (SocketException unknown) {
            return false;
        }
    }
}
