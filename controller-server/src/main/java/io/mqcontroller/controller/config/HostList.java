package io.mqcontroller.controller.config;

import io.mqcontroller.shared.config.ValueType;
import io.mqcontroller.shared.net.AddressRanges;
import java.util.List;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/** Holds the entries of {@code trustedHosts}. */
@NullMarked
public record HostList(List<String> names, AddressRanges ranges) {
    public static final HostList EMPTY = new HostList(List.of(), AddressRanges.NONE);

    /** Each name takes a thread while it is looked up. */
    private static final int MAX_ENTRIES = 256;

    /** A mistyped address must not pass as a name, so the last label needs a letter. */
    private static final Predicate<String> IS_NAME = Pattern.compile(
                    "(?=.{1,254}$)([\\w-]+\\.)*[\\d_-]*[A-Za-z][\\w-]*\\.?")
            .asMatchPredicate();

    static final ValueType<HostList> TYPE =
            new ValueType<>("addresses, names and CIDR ranges, separated by commas", HostList::parse);

    /** @throws IllegalArgumentException if an entry is neither an address, a name nor a range */
    public static HostList parse(String text) {
        List<String> entries = ValueType.words().parse(text);
        if (entries.size() > MAX_ENTRIES) {
            throw new IllegalArgumentException("has more than " + MAX_ENTRIES + " entries; combine them into ranges");
        }
        return new HostList(
                entries.stream().filter(IS_NAME).toList(),
                AddressRanges.parse(entries.stream().filter(IS_NAME.negate()).toList()));
    }
}
