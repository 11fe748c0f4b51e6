package io.mqcontroller.agent.rocketmq.config;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.mqcontroller.agent.runtime.ControllerAccess.User;
import java.util.List;
import java.util.Optional;
import java.util.Properties;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests the checks of a broker's credentials. */
@Tag("stores")
class CredentialsCheckTest {
    private static Properties withInner(String json) {
        Properties conf = new Properties();
        conf.setProperty("innerClientAuthenticationCredentials", json);
        return conf;
    }

    @Test
    void invalidJsonIsAnErrorThatDoesNotQuoteIt() {
        List<String> errors = CredentialsCheck.errors(withInner("{\"accessKey\":\"a\",\"secretKey\":\"HIDDEN}"));
        assertEquals(1, errors.size());
        assertFalse(errors.get(0).contains("HIDDEN"));
        assertEquals(List.of(), CredentialsCheck.errors(new Properties()));
    }

    @Test
    void aNumberCountsAsASecret() {
        assertEquals(
                Optional.of(new User("a", "4711")),
                CredentialsJson.parse("{\"accessKey\":\"a\",\"secretKey\":4711}")
                        .user("accessKey", "secretKey"));
    }

    @Test
    void theSampleSecretIsAWarning() {
        Properties sample = withInner("{\"accessKey\":\"rocketmq\",\"secretKey\":\"12345678\"}");
        assertEquals(List.of(), CredentialsCheck.errors(sample));
        assertEquals(1, CredentialsCheck.warnings(sample).size());
        assertEquals(List.of(), CredentialsCheck.warnings(withInner("{\"accessKey\":\"a\",\"secretKey\":\"own\"}")));
    }
}
