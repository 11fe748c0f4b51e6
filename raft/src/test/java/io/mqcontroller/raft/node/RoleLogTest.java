package io.mqcontroller.raft.node;

import static org.junit.jupiter.api.Assertions.assertEquals;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.mqcontroller.raft.LoggedText;
import io.mqcontroller.raft.core.Effect;
import io.mqcontroller.raft.core.RoleName;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

class RoleLogTest {
    private final Logger logger = (Logger) LoggerFactory.getLogger(RoleLogTest.class);
    private final ListAppender<ILoggingEvent> logged = new ListAppender<>();
    private final RoleLog log = new RoleLog(logger);

    @BeforeEach
    void listenToTheLog() {
        logged.start();
        logger.setLevel(Level.INFO);
        logger.setAdditive(false);
        logger.addAppender(logged);
    }

    @AfterEach
    void stopListening() {
        logger.detachAppender(logged);
    }

    @Test
    void aMemberThatFindsNoLeaderForAnHourFillsNoLog() {
        for (int i = 0; i < 3_600; i++) {
            log.onChange(change(RoleName.PRE_CANDIDATE, 5, "no leader in sight"));
        }
        List<String> lines = logged.list.stream().map(LoggedText::of).toList();
        assertEquals(13, lines.size(), lines::toString);
        assertEquals(
                "event=role_changed role=PRE_CANDIDATE term=5 leader=none cause=\"no leader in sight\"", lines.get(0));
        assertEquals(lines.get(0) + " repeated=2048", lines.get(12));
    }

    @Test
    void eachChangeHasItsLine() {
        for (int i = 0; i < 4; i++) {
            assertEquals(
                    "event=role_changed role=CANDIDATE term=" + (6 + i) + " leader=none cause=\"pre-votes\"",
                    lineFor(change(RoleName.CANDIDATE, 6 + i, "pre-votes")));
            assertEquals(
                    "event=role_changed role=FOLLOWER term=" + (6 + i) + " leader=none cause=\"no votes\"",
                    lineFor(change(RoleName.FOLLOWER, 6 + i, "no votes")));
        }
    }

    private String lineFor(Effect.RoleChanged change) {
        log.onChange(change);
        return LoggedText.of(logged.list.removeLast());
    }

    private static Effect.RoleChanged change(RoleName role, long term, String cause) {
        return new Effect.RoleChanged(role, term, Optional.empty(), cause);
    }
}
