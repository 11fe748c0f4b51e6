package io.mqcontroller.benchmark.datapath;

import java.util.Locale;

/**
 * Lists the rows of the table, in the order in which they run. The third replica joins while the commit log is still short, and
 * the many queues have brokers of their own, because they need smaller files.
 */
enum Row {
    ALL_ACK(Stage.ASYNC_FLUSH, Workload.BASE),
    ALL_ACK_1(Stage.ASYNC_FLUSH, Workload.BASE.oneInFlight()),

    THREE_REPLICAS(Stage.ASYNC_FLUSH, Workload.BASE),
    BODY_128(Stage.ASYNC_FLUSH, Workload.BASE.withBodyBytes(128)),
    ASYNC(Stage.ASYNC_FLUSH, Workload.BASE),
    ASYNC_1(Stage.ASYNC_FLUSH, Workload.BASE.oneInFlight()),
    CONSUMER(Stage.ASYNC_FLUSH, Workload.BASE.withConsumer()),
    CONSUMER_1(Stage.ASYNC_FLUSH, Workload.BASE.withConsumer().oneInFlight()),
    BODY_64K(Stage.ASYNC_FLUSH, Workload.BASE.withBodyBytes(64 * 1024)),
    MANY_QUEUES(Stage.MANY_QUEUES, Workload.BASE),
    SYNC_FLUSH(Stage.SYNC_FLUSH, Workload.BASE),
    SYNC_FLUSH_1(Stage.SYNC_FLUSH, Workload.BASE.oneInFlight()),
    RECOMMENDED(Stage.RECOMMENDED, Workload.BASE),
    RECOMMENDED_1(Stage.RECOMMENDED, Workload.BASE.oneInFlight()),
    TLS(Stage.TLS, Workload.BASE),
    ACL(Stage.SECURED, Workload.BASE),
    SECURED(Stage.SECURED, Workload.BASE.withConsumer()),
    SECURED_100(Stage.SECURED, Workload.BASE.withConsumer().atRate(100)),
    IDLE(Stage.SECURED, Workload.NONE);

    /** Names the rows that share their brokers. */
    enum Stage {
        ASYNC_FLUSH,
        MANY_QUEUES,
        SYNC_FLUSH,
        RECOMMENDED,
        TLS,
        SECURED;

        boolean hasTls() {
            return this == TLS || this == SECURED;
        }

        boolean isRecommended() {
            return this == RECOMMENDED || hasTls();
        }
    }

    final Stage stage;
    final Workload workload;

    Row(Stage stage, Workload workload) {
        this.stage = stage;
        this.workload = workload;
    }

    boolean allAck() {
        return this != ASYNC && this != ASYNC_1;
    }

    int replicas() {
        return this == THREE_REPLICAS || stage.isRecommended() ? 3 : 2;
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
