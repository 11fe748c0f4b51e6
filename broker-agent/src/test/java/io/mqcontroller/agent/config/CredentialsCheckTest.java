package io.mqcontroller.agent.config;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mqcontroller.agent.runtime.ControllerAccess.User;
import java.util.List;
import java.util.Optional;
import java.util.Properties;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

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

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{'accessKey':'rocketmq2','secretKey':'12345678'}",
                "{'accessKey':'RocketMQ','secretKey':'1234567'}",
                "{'accessKey':'own','secretKey':12345678}",
                "{'accessKey':'a','secretKey':'own','alternateAccessKey':'b','alternateSecretKey':'12345678'}"
            })
    void aSampleSecretKeepsTheBrokerFromStarting(String json) {
        List<String> errors = CredentialsCheck.errors(withInner(json.replace('\'', '"')));
        assertEquals(1, errors.size());
        assertTrue(errors.getFirst().contains("which is public"), errors::toString);
    }

    @Test
    void theSampleOfTheFirstUserCountsWhereRocketMqCreatesThatUser() {
        Properties conf = withInner("{\"accessKey\":\"a\",\"secretKey\":\"own\"}");
        conf.setProperty("initAuthenticationUser", "{\"username\":\"rocketmq\",\"password\":\"12345678\"}");
        assertEquals(List.of(), CredentialsCheck.errors(conf));
        conf.setProperty("authenticationMetadataProvider", "any");
        assertEquals(1, CredentialsCheck.errors(conf).size());
    }
}
