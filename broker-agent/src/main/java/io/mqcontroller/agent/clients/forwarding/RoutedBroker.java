package io.mqcontroller.agent.clients.forwarding;

import io.mqcontroller.agent.clients.admission.AdmissionSettings;
import io.mqcontroller.agent.clients.retries.LogTip;
import io.mqcontroller.agent.core.CommitRule;
import io.mqcontroller.agent.metadata.FollowedMaster;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.NullMarked;

/** Tells the dispatcher about the broker's role and the condition of its data. For any thread; only the lookup may block. */
@NullMarked
public interface RoutedBroker {
    String ownAddress();

    CommitRule commitRule();

    AdmissionSettings admissionSettings();

    Optional<FollowedMaster> followedMaster();

    /** Empty before the log's first epoch. */
    Optional<LogTip> logTip();

    /**
     * Tells whether the commit log has met the rule for an acknowledgement within RocketMQ's timeouts.
     *
     * @param logEnd up to this offset; empty for all that it has now
     */
    CompletableFuture<Boolean> confirm(OptionalLong logEnd);

    /** Asks for the master; empty unless it is another broker. */
    Optional<String> lookUpMaster();

    /** Whether the consumer offsets may be far behind those of the group. */
    boolean hasStaleOffsets();

    /** Whether consumers may have read past this commit log. RocketMQ would put them back to its end. */
    boolean hasStaleLog();

    /** Whether the client with this id has registered a producer here. */
    boolean hasProducer(String clientId);

    /** Makes RocketMQ process all pulls and pops that it holds. */
    void wakePolls();
}
