package io.mqcontroller.controller.status;

import io.mqcontroller.controller.api.WaitingHost;
import io.mqcontroller.controller.replication.LossCodec;
import io.mqcontroller.controller.state.BrokerId;
import io.mqcontroller.controller.state.ElectionPause;
import io.mqcontroller.controller.state.GroupKey;
import io.mqcontroller.controller.state.Lifecycle;
import io.mqcontroller.controller.state.LossTotal;
import io.mqcontroller.controller.state.MessageLoss;
import io.mqcontroller.proto.controller.GroupLifecycle;
import io.mqcontroller.proto.controller.GroupName;
import io.mqcontroller.proto.controller.GroupPhase;
import io.mqcontroller.proto.controller.LostMessages;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/** Converts values of the controller's state to the messages in which operators get them. */
@NullMarked
public final class StateMessages {

    private StateMessages() {}

    public static GroupName of(GroupKey key) {
        return GroupName.newBuilder()
                .setCluster(key.cluster())
                .setBrokerName(key.brokerName())
                .build();
    }

    public static GroupKey keyOf(GroupName name) {
        return new GroupKey(name.getCluster(), name.getBrokerName());
    }

    /** 0 stands for none. */
    public static long id(Optional<BrokerId> id) {
        return id.map(BrokerId::value).orElse(0L);
    }

    public static List<Long> ids(Collection<BrokerId> ids) {
        return ids.stream().map(BrokerId::value).toList();
    }

    public static io.mqcontroller.proto.controller.MessageLoss of(MessageLoss loss) {
        var message = io.mqcontroller.proto.controller.MessageLoss.newBuilder()
                .setId(loss.id())
                .setBrokerId(loss.replica().value())
                .setState(loss.state().name())
                .setAtWallMs(loss.atWallMs())
                .setBytes(loss.bytes())
                .setUnclean(loss.isUnclean())
                .setText(loss.text());
        loss.estimate().ifPresent(estimate -> message.setMasterEpoch(estimate.masterEpoch()));
        loss.truncation().map(LossCodec::encode).ifPresent(message::setTruncation);
        return message.build();
    }

    public static io.mqcontroller.proto.controller.ElectionPause of(ElectionPause pause) {
        return io.mqcontroller.proto.controller.ElectionPause.newBuilder()
                .setAllGroups(pause.allGroups())
                .setSinceWallMs(pause.sinceWallMs())
                .setUntilWallMs(pause.untilWallMs())
                .setBy(pause.by())
                .setReason(pause.reason())
                .build();
    }

    public static io.mqcontroller.proto.controller.WaitingHost of(WaitingHost waiting) {
        return io.mqcontroller.proto.controller.WaitingHost.newBuilder()
                .setGroup(of(waiting.group()))
                .setHost(waiting.host())
                .setBrokerId(id(waiting.replica()))
                .setSinceWallMs(waiting.sinceWallMs())
                .setCommand(waiting.command())
                .build();
    }

    public static LostMessages of(LossTotal total) {
        LostMessages.Builder message = LostMessages.newBuilder()
                .setCountedMessages(total.messages())
                .setBytes(total.bytes())
                .setSinceWallMs(total.sinceWallMs());
        return (total.complete() ? message.setMessages(total.messages()) : message).build();
    }

    static GroupLifecycle of(GroupKey key, Lifecycle lifecycle) {
        return GroupLifecycle.newBuilder()
                .setGroup(of(key))
                .setPhase(GroupPhase.valueOf("GROUP_PHASE_" + lifecycle.phase()))
                .setSinceWallMs(lifecycle.sinceWallMs())
                .setBy(lifecycle.by())
                .build();
    }
}
