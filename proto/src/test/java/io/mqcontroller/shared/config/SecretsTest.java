package io.mqcontroller.shared.config;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@NullMarked
class SecretsTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            innerClientAuthenticationCredentials | {"accessKey":"inner","secretKey":"hunter2"}
            initAuthenticationUser               | {"username":"admin","password":"hunter2"}
            socksProxyConfig                     | {"0.0.0.0/0":{"password":"hunter2"}}
            metricsGrpcExporterHeader            | Authorization:Bearer hunter2
            metricsGrpcExporterTarget            | https://user:hunter2@collector:4317
            tls.server.keyPassword               | hunter2
            objectStoreAccessKey                 | hunter2
            pluginDatabase                       | jdbc:mysql://db/users?password=hunter2
            pluginWebhook                        | https://hooks.example/services/hunter2
            roleChangeCommand                    | /usr/bin/notify -t hunter2
            """)
    void aSecretIsNotShown(String key, String value) {
        assertEquals(Secrets.NOT_SHOWN, Secrets.shownValue(key, value));
        String shown = Secrets.shownText("a=b\n{" + key + "=" + value + "}");
        assertFalse(shown.contains("hunter2"), shown);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            socksProxyConfig          | {}
            initAuthenticationUser    | ''
            consolePasswordFile       | /etc/mqcontroller/console
            controllerClusterToken    | 2026-01-01
            metricsGrpcExporterTarget | http://collector:4317/
            roleChangeCommand         | /usr/bin/notify
            """)
    void otherValuesAreShown(String key, String value) {
        assertEquals(value, Secrets.shownValue(key, value));
    }
}
