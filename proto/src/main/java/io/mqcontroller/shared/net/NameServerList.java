package io.mqcontroller.shared.net;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** Parses and checks a value of {@code namesrvAddr}. RocketMQ splits it only at semicolons, and takes anything else for one address. */
@NullMarked
public final class NameServerList {
    private NameServerList() {}

    /** The entries, without the whitespace around them. */
    public static List<String> parse(String text) {
        return Stream.of(text.split(";"))
                .map(String::strip)
                .filter(address -> !address.isEmpty())
                .distinct()
                .toList();
    }

    /** What is wrong with the list, as words that follow the key's name; empty if a broker can use it. */
    public static Optional<String> error(String text) {
        String expected = "must be the host:port of each name server, separated by ASCII semicolons, as in"
                + " 10.0.0.1:9876;10.0.0.2:9876";
        List<String> addresses = parse(text);
        return addresses.isEmpty()
                ? Optional.of(expected)
                : addresses.stream()
                        .filter(address -> !Addresses.isDialable(address))
                        .findFirst()
                        .map(address -> expected + ", but has the entry \"" + address + "\"");
    }
}
