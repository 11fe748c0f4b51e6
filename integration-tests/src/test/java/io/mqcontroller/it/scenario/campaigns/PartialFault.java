package io.mqcontroller.it.scenario.campaigns;

import io.mqcontroller.it.broker.Broker;
import io.mqcontroller.it.fault.Fault;
import java.time.Duration;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.BiConsumer;
import org.awaitility.Awaitility;
import org.jspecify.annotations.NullMarked;

/** Lists the faults that leave processes running, or a group without a master. Each returns when it is over. */
@NullMarked
enum PartialFault {
    /** For 0.5 to 20 s. */
    DISK_STALLS((site, random) -> {
        Duration length = Duration.ofMillis((long) (500 * Math.pow(40, random.nextDouble())));
        Broker broker = site.anyBroker(random);
        site.note(broker, length);
        site.disks().stall(broker.store(), length);
    }),

    DISK_IS_SLOW((site, random) -> {
        Duration latency = Duration.ofMillis(100 + random.nextInt(500));
        Broker broker = site.anyBroker(random);
        site.note(broker, latency);
        for (long stalledMs = 0; stalledMs < 6_000; stalledMs += latency.toMillis()) {
            site.disks().stall(broker.store(), latency);
        }
    }),

    ALL_DISKS_ARE_FULL((site, random) -> {
        site.brokers().forEach(broker -> site.disks().fillTo(broker.store(), 96));
        site.awaitProblem("STORE_REJECTS_WRITES");
        // The summary of all groups can be a second older than the group's own report.
        Awaitility.await()
                .atMost(Duration.ofSeconds(10))
                .untilAsserted(() -> site.cluster().mqctl(1, "health"));
        sleep(Duration.ofSeconds(5 + random.nextInt(5)));
        site.brokers().forEach(broker -> site.disks().makeRoom(broker.store()));
    }),

    /** A slave loses its master's client port or replication port, or a broker loses the controller. */
    ONE_PORT_IS_LOST((site, random) -> {
        Broker master = site.cluster().servers().master();
        int choice = random.nextInt(3);
        Broker broker =
                choice == 2 ? site.anyBroker(random) : site.cluster().slaves().get(random.nextInt(2));
        int port = choice == 2 ? site.controllerPort() : master.port() + choice;
        site.note(
                broker, List.of("client port", "replication port", "controller").get(choice));
        site.network().silence(port, broker.host());
        sleep(Duration.ofSeconds(5 + random.nextInt(10)));
        site.network().heal();
    }),

    /** A switchover follows, so that the role moves to or from that clock. */
    CLOCK_IS_OFF((site, random) -> {
        Duration offset = Duration.ofMinutes(random.nextBoolean() ? 2 : -2);
        Broker broker = site.anyBroker(random);
        site.note(broker, offset);
        site.clocks().set(broker.host(), offset);
        sleep(Duration.ofSeconds(5));
        site.moveMasterToOrFrom(broker);
        sleep(Duration.ofSeconds(5));
        site.clocks().set(broker.host(), Duration.ZERO);
    }),

    NO_MASTER_FOR_A_MINUTE((site, random) -> {
        Broker master = site.cluster().servers().master();
        site.cluster().mqctl("pause", "--for=10m");
        Fault.KILLED.strike(master);
        sleep(Duration.ofMinutes(1));
        site.cluster().mqctl("resume");
        site.cluster().awaitContinuesWithout(master);
        Fault.KILLED.heal(master);
    });

    @SuppressWarnings("ImmutableEnumChecker") // A lambda without state.
    private final BiConsumer<PartialFaultSite, SplittableRandom> action;

    PartialFault(BiConsumer<PartialFaultSite, SplittableRandom> action) {
        this.action = action;
    }

    void happen(PartialFaultSite site, SplittableRandom random) {
        action.accept(site, random);
    }

    private static void sleep(Duration length) {
        try {
            Thread.sleep(length.toMillis());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted", e);
        }
    }
}
