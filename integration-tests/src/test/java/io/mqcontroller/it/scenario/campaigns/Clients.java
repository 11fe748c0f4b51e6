package io.mqcontroller.it.scenario.campaigns;

import io.mqcontroller.it.application.ReferenceApplication;
import io.mqcontroller.it.application.ShortTimers;
import io.mqcontroller.it.broker.Broker;
import io.mqcontroller.it.calls.ClientHistory;
import io.mqcontroller.it.history.MessageKind;
import io.mqcontroller.it.load.Client;
import io.mqcontroller.it.load.Load;
import io.mqcontroller.it.load.TestTopic;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** All clients of one run, which work whatever happens to the servers. */
final class Clients implements AutoCloseable {
    private static final String ORDERS = "orders";
    private static final int SENDS_PER_S = 30;
    private static final int ORDERS_PER_S = 10;
    private static final int CALLS_EVERY_MS = 50;

    /** More than a batch of the replication. Only for agents: unmodified brokers are known to fail at half a message. */
    private static final int LARGE_BYTES = 50_000;

    private final Plan plan;
    private final CampaignCluster cluster;
    private final List<Load> sides = new ArrayList<>();
    private Optional<Load> traffic = Optional.empty();
    private Optional<ReferenceApplication> application = Optional.empty();
    private Optional<ClientHistory> history = Optional.empty();

    Clients(Plan plan, CampaignCluster cluster) {
        this.plan = plan;
        this.cluster = cluster;
    }

    /** Returns when each has done something. */
    void start() {
        // The first release's agent fails at large and at delayed messages as an unmodified broker does.
        Predicate<GroupPlan> hasNewAgents = group -> group.allHaveAgents() && !cluster.beginsWithOldRelease();
        for (int i = 0; i < plan.groups().size(); i++) {
            int largeBytes = hasNewAgents.test(plan.groups().get(i)) ? LARGE_BYTES : 0;
            sides.add(Load.start(
                    cluster.groups().get(i),
                    Client.direct().with("rate", SENDS_PER_S).with("largeBytes", largeBytes)));
        }
        traffic = Optional.of(Load.startWithConsumer(createTopic(ORDERS), ORDERS_PER_S));
        Predicate<GroupPlan> losesNothing = hasNewAgents.and(GroupPlan::losesNothing);
        if (!plan.names(losesNothing).isEmpty()) {
            application = Optional.of(ReferenceApplication.start(
                    cluster.groups().get(0), plan.names(losesNothing), "shop", ShortTimers.CLIENTS));
            application.get().awaitAcknowledged(MessageKind.SYNC, 1);
        }
        // Strangers can't change anything in a closed cluster, and Apache's controllers give other answers.
        if (!plan.closed() && cluster.controllers().kind().isOurs()) {
            try {
                history = Optional.of(new ClientHistory(cluster.controllers(), CALLS_EVERY_MS));
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }

    private TestTopic createTopic(String topic) {
        List<String> brokers = cluster.groups().stream()
                .flatMap(group -> group.brokers().stream())
                .map(Broker::address)
                .toList();
        return TestTopic.of(cluster.folder(), cluster.nameServer(), topic).create(4, brokers);
    }

    /** Who sends to each broker of a group, in the order of the groups. */
    List<Load> sides() {
        return sides;
    }

    /** A producer and a consumer of all groups. */
    Load traffic() {
        return traffic.orElseThrow();
    }

    /** In groups that promise to lose nothing, if there are any. */
    Optional<ReferenceApplication> application() {
        return application;
    }

    /** Of groups that are simulated. */
    Optional<ClientHistory> history() {
        return history;
    }

    /** Nothing is sent after this. */
    void stopSending() {
        application.ifPresent(ReferenceApplication::stopSending);
        traffic().stopSending();
        sides.forEach(Load::stopSending);
    }

    @Override
    public void close() {
        history.ifPresent(ClientHistory::close);
        application.ifPresent(ReferenceApplication::close);
        traffic.ifPresent(Load::close);
        sides.forEach(Load::close);
    }
}
