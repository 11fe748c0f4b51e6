package io.mqcontroller.server.access;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.mqcontroller.controller.config.CertificateRole;
import io.mqcontroller.controller.config.UserRole;
import io.mqcontroller.server.access.CertificateRoles.Holder;
import io.mqcontroller.shared.net.GroupLimit;
import io.mqcontroller.shared.net.RoleUri;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class CertificateRolesTest {
    private final CertificateRoles roles = new CertificateRoles(
            "c",
            List.of(
                    new CertificateRole(UserRole.CONTROLLER, "*.controllers.example"),
                    new CertificateRole(UserRole.BROKER, "*.brokers.example"),
                    new CertificateRole(UserRole.READER, "prometheus")));

    @ParameterizedTest
    @CsvSource({
        "mqcontroller://c/controller/n1, true",
        "mqcontroller://c/controller/n2 host.example, false",
        "mqcontroller://other/controller/n1 host.example, false",
        "mqcontroller://c/broker/n1 host.example, false",
        "mqcontroller://c/malformed host.example, false",
        "host.example b1.brokers.example, false",
        "host.example prometheus, false",
        "n1.controllers.example, true",
        "HOST.example, true",
        "elsewhere.example, false"
    })
    void theHostNameProvesAMemberOnlyInACertificateWithoutARole(String names, boolean proves) {
        assertEquals(proves, roles.isOfMember(List.of(names.split(" ")), "n1", Optional.of("host.example")));
    }

    @Test
    void aStatedRoleOutranksAnAssignedOneInAnyOrder() {
        assertEquals(
                Optional.of(new Holder(UserRole.BROKER, "b", Optional.of(GroupLimit.parse("a")))),
                roles.holderOf(List.of("n1.controllers.example", "mqcontroller://c/broker/b/a")));
    }

    @ParameterizedTest
    @ValueSource(strings = {"a", "C/a", "C/a/b", "a b+c,d%41", "集群/组"})
    void aGroupOfAnyNameSurvivesTheUri(String group) {
        Optional<GroupLimit> limit = Optional.of(GroupLimit.parse(group));
        String uri = new RoleUri("c", RoleUri.BROKER, "b", limit).toString();
        assertEquals(limit, roles.holderOf(List.of(uri)).orElseThrow().group());
    }

    @ParameterizedTest
    @ValueSource(strings = {"broker/b/", "broker/b//a", "broker/b/%zz", "broker/b/C/a/more", "operator/b/a"})
    void aMalformedLimitGivesNoRole(String path) {
        assertEquals(Optional.empty(), roles.holderOf(List.of("mqcontroller://c/" + path)));
    }
}
