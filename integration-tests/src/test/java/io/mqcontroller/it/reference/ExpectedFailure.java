package io.mqcontroller.it.reference;

import static io.mqcontroller.it.application.ReferenceEvent.MASTER_STOPPED;
import static io.mqcontroller.it.application.ReferenceEvent.SWITCHOVER;
import static io.mqcontroller.it.application.ReferenceEvent.SWITCHOVER_WITH_REBALANCE;

import io.mqcontroller.it.application.ReferenceEvent;
import io.mqcontroller.it.delivery.Check;
import io.mqcontroller.it.delivery.MessageKind;
import io.mqcontroller.it.delivery.Violation;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;

/** Names a known defect of the product, and the violations that it causes. Most are races, so they need not occur in every run. */
record ExpectedFailure(String defect, Check check, Set<MessageKind> kinds, Set<ReferenceEvent> events) {
    private static final Set<MessageKind> ANY_KIND = EnumSet.allOf(MessageKind.class);

    /** The only list of expected failures. Delete an entry together with its defect. */
    static final List<ExpectedFailure> ALL = List.of(new ExpectedFailure(
            "on a busy machine, a planned role change outlasts the time limits of its flush and of clients",
            Check.REPEATED,
            ANY_KIND,
            Set.of(SWITCHOVER_WITH_REBALANCE, MASTER_STOPPED, SWITCHOVER)));

    boolean covers(ReferenceEvent event, Violation violation) {
        return events.contains(event) && check == violation.check() && kinds.contains(MessageKind.of(violation.key()));
    }
}
