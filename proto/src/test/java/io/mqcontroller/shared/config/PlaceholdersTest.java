package io.mqcontroller.shared.config;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class PlaceholdersTest {
    @ParameterizedTest
    @ValueSource(
            strings = {
                "{docker-host-ip}",
                "${BROKER_NAME}",
                "${NAME:-a}",
                "$(POD_NAME)",
                "$POD_NAME",
                "{{ x }}",
                "{{ .Values.name | quote }}",
                "<host>",
                "<your broker name>",
                "{公网IP}"
            })
    void namesThePlaceholder(String placeholder) {
        assertEquals(
                Optional.of("has the unfilled placeholder " + placeholder + "; replace it with its value"),
                Placeholders.error("brokerName", "broker-" + placeholder + "-a"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            metricsLabel | {"zone":{"name":"a"}}
            socksProxyConfig | {}
            messageStorePlugIn | com.example.Outer$Inner
            tls.server.keyPassword | ${a}<b>{c}
            initAuthenticationUser | {"username":"a","password":"<x>$y"}
            roleChangeCommand | /bin/notify --text {role}
            messageDelayLevel | 1s 5s 10s
            """)
    void leavesValuesAloneThatMeanWhatTheySay(String key, String value) {
        assertEquals(Optional.empty(), Placeholders.error(key, value));
    }
}
