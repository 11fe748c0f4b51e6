package io.mqcontroller.agent.config;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.mqcontroller.agent.compat.RocketMqRelease;
import java.util.Properties;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@NullMarked
class AclCheckTest {

    @ParameterizedTest
    @CsvSource({
        "3, 2, true, false, false, false",
        "3, 3, true, false, false, true",
        "5, 1, True, true, false, true",
        "5, 1, true, false, true, true",
        "5, 1, true, true, true, false",
        "5, 1, false, false, false, false"
    })
    void acl1IsRejectedWhereNothingEnforcesIt(
            int minor, int patch, String acl1, String authentication, String authorization, boolean rejected) {
        Properties conf = new Properties();
        conf.setProperty("aclEnable", acl1);
        conf.setProperty("authenticationEnabled", authentication);
        conf.setProperty("authorizationEnabled", authorization);

        assertEquals(
                rejected,
                AclCheck.error(conf, new RocketMqRelease(5, minor, patch)).isPresent());
    }
}
