package io.mqcontroller.server.access;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mqcontroller.controller.config.AccessSettings;
import io.mqcontroller.controller.config.AccessSettings.Demand;
import io.mqcontroller.controller.config.HostList;
import io.mqcontroller.controller.config.UserRole;
import io.mqcontroller.raft.core.Configuration;
import io.mqcontroller.raft.core.ConfiguredMember;
import io.mqcontroller.raft.core.NodeId;
import io.mqcontroller.raft.transport.HostPort;
import io.mqcontroller.server.access.Users.User;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

/** Tests which hosts are trusted, and what they may do. */
@NullMarked
class TrustedHostsTest {
    private static final NodeId N0 = new NodeId("n0");
    private static final NodeId N1 = new NodeId("n1");
    private static final NodeId N2 = new NodeId("n2");
    private static final String STRANGER = "10.9.9.9";

    private final Map<String, String> dns = new HashMap<>(Map.of("n1.example", "10.0.0.11", "ops.example", "10.5.0.1"));
    private final MemberHosts members =
            new MemberHosts(N0, Map.of(N0, HostPort.parse("10.0.0.10:9877"), N1, HostPort.parse("N1.example:9877")));
    private HostList listed = HostList.EMPTY;
    private long nowMs;
    private int lookUps;

    private final TrustedHosts trusted = new TrustedHosts(
            members,
            () -> listed,
            new TrustedHosts.Resolver() {
                @Override
                public List<InetAddress> addressesOf(String name) throws UnknownHostException {
                    lookUps++;
                    return List.of(InetAddress.ofLiteral(
                            Optional.ofNullable(dns.get(name)).orElseThrow(() -> new UnknownHostException(name))));
                }

                @Override
                public List<InetAddress> ownAddresses() {
                    return List.of(InetAddress.ofLiteral("172.17.0.1"), InetAddress.ofLiteral("10.0.0.10"));
                }
            },
            Runnable::run,
            () -> nowMs);

    @Test
    void thisMachineAndTheMembersAreTrustedButOnlyTheMembersAreToldToOthers() {
        for (String host : List.of("127.0.0.1", "[0:0:0:0:0:0:0:1]", "172.17.0.1", "10.0.0.10", "10.0.0.11")) {
            assertTrue(trusted.contains(host), host);
        }
        for (String host : List.of(STRANGER, "n1.example", "localhost", "embedded", "")) {
            assertFalse(trusted.contains(host), host);
        }
        assertEquals(
                Set.of("10.0.0.10/32", "10.0.0.11/32"),
                Set.copyOf(trusted.ranges().texts()));
    }

    @Test
    void aChangedListCountsAtOnce() {
        listed = HostList.parse("ops.example,10.9.0.0/16");
        trusted.awaitUpdate();
        assertTrue(trusted.contains("10.5.0.1") && trusted.contains(STRANGER) && trusted.hasName("OPS.example"));

        listed = HostList.EMPTY;
        trusted.awaitUpdate();
        assertFalse(trusted.contains("10.5.0.1") || trusted.contains(STRANGER) || trusted.hasName("ops.example"));
    }

    @Test
    void aNameFollowsItsAddressAndOutlastsAnOutageOfDns() {
        trusted.tick();
        dns.put("n1.example", "10.0.0.21");
        nowMs += 1_000;
        assertTrue(trusted.contains("10.0.0.21"));
        assertFalse(trusted.contains("10.0.0.11"));

        dns.clear();
        nowMs += 60_000;
        trusted.tick();
        assertTrue(trusted.contains("10.0.0.21"));
    }

    @Test
    void strangersCauseOneLookUpASecond() {
        for (nowMs = 0; nowMs < 3_000; nowMs++) {
            assertFalse(trusted.contains(STRANGER));
        }
        assertEquals(3, lookUps);
    }

    @Test
    void anAddedMemberIsTrustedByAnotherMembersReportAndARemovedOneNoLonger() {
        members.onReported(Map.of(N2, "10.0.0.12:9877"));
        assertTrue(trusted.contains("10.0.0.12"));

        Configuration added = Configuration.bootstrap(List.of(
                new ConfiguredMember(N0, "", 1), new ConfiguredMember(N2, "10.0.0.13:9877,203.0.113.1:9877", 1)));
        members.watch(() -> new Configuration(
                added.members(), added.voters(), added.outgoing(), added.learners(), new TreeSet<>(Set.of(N1))));
        trusted.tick();

        assertEquals(
                Set.of("10.0.0.10/32", "10.0.0.13/32"),
                Set.copyOf(trusted.ranges().texts()));
    }

    @Test
    void aMemberThatTheFileLacksHasItsHostFromTheLog() {
        members.watch(
                () -> Configuration.bootstrap(List.of(ConfiguredMember.bootstrapped(N2, "n2.example:9877,lb:1"))));

        assertEquals(Optional.of("n2.example"), members.hostOf(N2));
        assertTrue(members.contains("n2.example"));
    }

    @Test
    void membersAreDialledFromTheListedAddress() {
        assertEquals(
                Optional.of(InetAddress.ofLiteral("10.0.0.10")), trusted.sourceFor(InetAddress.ofLiteral("10.0.0.11")));
        assertEquals(Optional.empty(), trusted.sourceFor(InetAddress.ofLiteral("2001:db8::1")));
        assertEquals(Optional.empty(), trusted.sourceFor(InetAddress.getLoopbackAddress()));
    }

    private AccessControl access(Demand demand, Map<String, User> users) {
        return new AccessControl(
                "c",
                new AccessSettings(
                        demand, Optional.empty(), Optional.empty(), new TreeSet<>(), Optional.empty(), List.of()),
                new Users(users),
                new Enforcement(demand, true, 0),
                trusted,
                channel -> List.of(),
                AccessObserver.NONE,
                () -> 0);
    }

    private static Optional<String> refusal(AccessControl access, Caller caller, Right needed) {
        return access.refusal(caller, needed, "x", () -> "");
    }

    @Test
    void aStrangerIsToldItsAddressAndTheRemedyWhateverItsProxyHeaderSays() {
        AccessControl access = access(Demand.PROTECTED, Map.of());
        Caller stranger = Caller.unknown(false, "127.0.0.1:1 by proxy " + STRANGER + ":5");

        for (Right right : List.of(Right.MEMBER, Right.READ, Right.OPERATE)) {
            assertEquals(
                    Optional.of(
                            "x needs a trusted host, and 10.9.9.9 is none; to trust it, run on a controller's machine:"
                                    + " mqctl config set trustedHosts 10.9.9.9"),
                    refusal(access, stranger, right));
            assertEquals(Optional.empty(), refusal(access, Caller.unknown(false, "/10.0.0.11:5"), right));
        }
        assertEquals(Optional.empty(), refusal(access, stranger, Right.LOOK_UP));
        assertEquals(Optional.empty(), refusal(access, stranger, Right.INSPECT));

        listed = HostList.parse("ops.example");
        assertFalse(refusal(access, stranger, Right.READ).orElseThrow().contains("ops"), "the list is confidential");
    }

    @Test
    void credentialsCountFromAnywhereAsFarAsTheirRoleGoes() {
        AccessControl access = access(Demand.PROTECTED, Map.of("bob", new User(UserRole.READER, "s")));
        Caller stranger = Caller.unknown(false, "/" + STRANGER + ":5");
        Caller reader = access.signedIn(stranger, "bob", "s");

        assertEquals(Optional.empty(), refusal(access, reader, Right.READ));
        assertTrue(refusal(access, reader, Right.OPERATE).isPresent());
        assertTrue(refusal(access, access.signedIn(stranger, "bob", "guess"), Right.READ)
                .isPresent());
    }

    @Test
    void anExplicitValueMakesTheHostIrrelevant() {
        Caller stranger = Caller.unknown(false, "/" + STRANGER + ":5");
        assertEquals(Optional.empty(), refusal(access(Demand.FALSE, Map.of()), stranger, Right.OPERATE));

        Caller local = Caller.unknown(false, "/127.0.0.1:5");
        assertTrue(refusal(access(Demand.TRUE, Map.of()), local, Right.LOOK_UP).isPresent());
        assertFalse(access(Demand.TRUE, Map.of()).vouchesFor(local, Right.BROKER));
    }
}
