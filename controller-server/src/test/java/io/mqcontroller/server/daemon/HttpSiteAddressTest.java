package io.mqcontroller.server.daemon;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.mqcontroller.server.operators.HttpSiteAddress;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class HttpSiteAddressTest {
    @Test
    void theSiteIsWhereTheControllerListensForHttp() {
        assertEquals("http://10.0.0.1:9880", url("httpListenHost", "0.0.0.0"));
        assertEquals("http://10.0.0.9:9880", url("httpListenHost", "10.0.0.9"));
        assertEquals("http://[::1]:9880", url("httpListenHost", "::1"));
    }

    @Test
    void aControllerWithoutThePortHasNone() {
        assertEquals("", url("httpListenPort", "0"));
        assertEquals("", HttpSiteAddress.of("10.0.0.1", Map.of()));
    }

    @Test
    void linksUseHttpsWhereItIsEnforced() {
        assertEquals("https://10.0.0.1:9880", url("httpTlsMode", "enforcing"));
        assertEquals("http://10.0.0.1:9880", url("httpTlsMode", "permissive"));
    }

    private static String url(String key, String value) {
        Map<String, String> values = new TreeMap<>(Map.of("httpListenPort", "9880", "httpListenHost", "0.0.0.0"));
        values.put(key, value);
        return HttpSiteAddress.of("10.0.0.1", values);
    }
}
