package io.mqcontroller.raft.node;

import io.mqcontroller.raft.core.Configuration;
import io.mqcontroller.raft.core.MembershipRejection;
import io.mqcontroller.raft.core.NodeId;
import java.util.Optional;

/** The outcome of a change of the members. */
public sealed interface MembershipResult {
    /** The change is committed; {@code configuration} is the result. */
    record Done(Configuration configuration) implements MembershipResult {}

    /** Nothing was changed, and will not be by this request. */
    record NotDone(MembershipRejection reason, Optional<NodeId> leader) implements MembershipResult {}

    /** Nothing was changed: the node to be added was not reached, or is not fit. */
    record NotAdmitted(String reason) implements MembershipResult {}

    /** Leadership was lost, or the node stopped, before the change was committed: it may happen, or not. */
    record Unknown() implements MembershipResult {}
}
