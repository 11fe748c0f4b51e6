package io.mqcontroller.it.scenario.upgrades;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.mqcontroller.it.operator.OperatorCommand;
import io.mqcontroller.it.process.Patience;
import io.mqcontroller.it.process.Product;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/** Runs {@code mqctl verify} of the previous release and of this one. */
@NullMarked
final class Verification {
    private static final int NOT_COMPARED = 3;
    private static final int ATTEMPTS = 10;

    private Verification() {}

    /** Repeats a run that could not compare a busy controller. A reported difference fails immediately. */
    static void assertSameStates(OperatorCommand operator) {
        for (OperatorCommand mqctl : List.of(operator.of(Product.previous()), operator)) {
            OperatorCommand.Result result;
            int attempts = 0;
            do {
                result = mqctl.run("--timeout=" + Patience.of(10).toSeconds() + "s", "verify");
            } while (result.exitCode() == NOT_COMPARED && ++attempts < ATTEMPTS);
            assertEquals(0, result.exitCode(), result::toString);
        }
    }
}
