package io.mqcontroller.controller.config;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mqcontroller.shared.net.AddressRanges;
import java.net.InetAddress;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests how {@code trustedHosts} is read, and what its ranges hold. */
@NullMarked
class HostListTest {
    @ParameterizedTest
    @CsvSource({
        "10.0.0.7, 10.0.0.7, true",
        "10.0.0.7, 10.0.0.70, false",
        "10.0.0.7, ::ffff:10.0.0.7, true",
        "10.0.2.0/23, 10.0.3.255, true",
        "10.0.2.0/23, 10.0.4.0, false",
        "10.0.2.9/24, 10.0.2.1, true",
        "192.168.0.0/16, 192.169.0.1, false",
        "0.0.0.0/0, 203.0.113.1, true",
        "0.0.0.0/0, 2001:db8::1, false",
        "2001:db8::/32, 2001:db8:ffff::1, true",
        "2001:db8::/32, 2001:db9::1, false",
        "[2001:db8::1], 2001:db8:0:0:0:0:0:1, true"
    })
    void aRangeHoldsItsAddressesAlsoAfterItWasSent(String entry, String address, boolean held) {
        AddressRanges ranges = HostList.parse(entry).ranges();

        assertEquals(held, ranges.contains(InetAddress.ofLiteral(address)));
        assertEquals(ranges, AddressRanges.parse(ranges.texts()));
    }

    @Test
    void namesAreKeptApartFromAddresses() {
        HostList list = HostList.parse("ops-1.example. , 10.0.0.0/8;7of9 cafe");

        assertEquals(List.of("ops-1.example.", "7of9", "cafe"), list.names());
        assertEquals(List.of("10.0.0.0/8"), list.ranges().texts());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "10.0.0.256",
                "10.1",
                "10",
                "10.0.0.*",
                "*.example",
                "10.0.0.1:9877",
                "ops:22",
                "10.0.0.0/",
                "ops/24"
            })
    void aMistypedEntryIsNamed(String entry) {
        Exception error = assertThrows(IllegalArgumentException.class, () -> HostList.parse("10.0.0.1," + entry));

        assertTrue(String.valueOf(error.getMessage()).startsWith(entry + " is neither"), error::toString);
    }

    @Test
    void limitsAreEnforced() {
        assertThrows(IllegalArgumentException.class, () -> HostList.parse("10.0.0.0/33"));
        assertThrows(IllegalArgumentException.class, () -> HostList.parse("a,".repeat(257)));
        assertThrows(IllegalArgumentException.class, () -> HostList.parse("a.".repeat(100_000)));
    }
}
