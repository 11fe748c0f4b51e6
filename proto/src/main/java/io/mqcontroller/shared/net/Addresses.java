package io.mqcontroller.shared.net;

import java.net.InetAddress;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/** Checks, splits and joins addresses of the form {@code host:port}. Brokers write IPv6 addresses without brackets. Looks nothing up. */
@NullMarked
public final class Addresses {

    private static final int MAX_HOST_LENGTH = 255;
    private static final int MAX_PORT = 65_535;
    private static final int MAX_PORT_DIGITS = 5;
    private static final Pattern NAME = Pattern.compile("(?=.*\\p{L})[\\p{L}\\w.-]+");
    private static final Pattern SCOPE = Pattern.compile("%[\\w.-]+$");

    private Addresses() {}

    public static String of(String host, int port) {
        return (host.indexOf(':') >= 0 ? "[" + host + "]" : host) + ":" + port;
    }

    /** The host with any brackets, which is how operators name a machine; "" if the text has no port. */
    public static String machine(String address) {
        return address.substring(0, Math.max(0, address.lastIndexOf(':')));
    }

    public static String host(String address) {
        return withoutBrackets(machine(address));
    }

    /** Whether this is the address's {@link #machine}, in any case. Makes no garbage: a drain asks it of every replica. */
    public static boolean isOn(String address, String machine) {
        return address.lastIndexOf(':') == machine.length()
                && address.regionMatches(true, 0, machine, 0, machine.length());
    }

    /** For a valid address. */
    public static int port(String address) {
        return Integer.parseInt(address.substring(address.lastIndexOf(':') + 1));
    }

    /** Whether the text has the form {@code host:port}. Makes no garbage: each heartbeat brings an address. */
    public static boolean isValid(String text) {
        int colon = text.lastIndexOf(':');
        int digits = text.length() - colon - 1;
        if (colon < 1 || digits > MAX_PORT_DIGITS || !isHost(text, colon)) {
            return false;
        }
        int port = 0;
        for (int i = colon + 1; i < text.length(); i++) {
            int digit = text.charAt(i) - '0';
            if (digit < 0 || digit > 9) {
                return false;
            }
            port = port * 10 + digit;
        }
        return port >= 1 && port <= MAX_PORT;
    }

    /** Whether the first characters can be a host; commas and semicolons separate addresses in lists, brackets enclose one. */
    public static boolean isHost(String text, int length) {
        for (int i = 0; i < length; i++) {
            char c = text.charAt(i);
            boolean misplaced = c == '[' && i > 0 || c == ']' && i < length - 1;
            // Some blanks are no ASCII: that of Chinese keyboards is as wide as a letter.
            boolean blank = c <= ' ' || c > '~' && (Character.isISOControl(c) || Character.isWhitespace(c));
            if (blank || c == '/' || c == ',' || c == ';' || misplaced) {
                return false;
            }
        }
        return length <= MAX_HOST_LENGTH;
    }

    /** Whether the text is a {@linkplain #isNameOrIp name or an IP address} with a port. For configurations; peers' texts need {@link #isValid}. */
    public static boolean isDialable(String text) {
        return isValid(text) && isNameOrIp(machine(text));
    }

    /** Whether the text is an IP address, or has the form of a name that can be looked up. */
    public static boolean isNameOrIp(String host) {
        if (NAME.matcher(host).matches()) {
            return true;
        }
        try {
            // The interface that a scope names may exist only on another machine.
            var _ = InetAddress.ofLiteral(SCOPE.matcher(withoutBrackets(host)).replaceFirst(""));
            return true;
        } catch (IllegalArgumentException noLiteral) {
            return false;
        }
    }

    public static String withoutBrackets(String host) {
        return host.startsWith("[") && host.endsWith("]") ? host.substring(1, host.length() - 1) : host;
    }
}
