package io.mqcontroller.controller.status;

import org.jspecify.annotations.NullMarked;

/** Names a step that an operator can take against a problem. The name is a code that users rely on. */
@NullMarked
public enum StepKind {
    LOOK,
    START_REPLICAS,
    AWAIT_START,
    ADD_REPLICA,
    REPAIR_LOG,
    FREE_DISK_SPACE,
    START_OLD_MASTER,
    FORESEE_FIRST_ELECTION,
    REMOVE_REPLICA,
    EXPECT_ONE_REPLICA,
    LIST_TRUNCATED,
    RESEND_TRUNCATED,
    DISMISS_LOSS,
    RESUME_ELECTIONS,
    FORESEE_UNCLEAN_ELECTION,
    ELECT_WITH_LOSS,
    REMOVE_GROUP,
    STOP_COPY
}
