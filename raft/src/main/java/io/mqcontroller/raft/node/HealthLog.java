package io.mqcontroller.raft.node;

import static io.mqcontroller.shared.log.Quoted.quoted;

import io.mqcontroller.raft.core.RaftStatus;
import io.mqcontroller.raft.core.StoreHealth;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Logs the health of the store when it changes, and again while this member can't take part. Owned by the Raft thread.
 */
final class HealthLog {
    private static final Logger LOG = LoggerFactory.getLogger(HealthLog.class);
    private static final long AGAIN_AFTER_MS = 30_000;

    private StoreHealth said = StoreHealth.SOUND;
    private long sayAgainMs;

    void onTurn(RaftStatus status, long nowMs) {
        StoreHealth now = status.health();
        if (now.recovering() && (!said.recovering() || nowMs >= sayAgainMs)) {
            sayAgainMs = nowMs + AGAIN_AFTER_MS;
            LOG.atWarn()
                    .addKeyValue("leader", status.leader().map(Object::toString).orElse("none"))
                    .addKeyValue("applied", status.appliedIndex())
                    .addKeyValue("commit", status.commitIndex())
                    .addKeyValue(
                            "what",
                            quoted("the store was corrupt; this member does not vote until a leader has restored it"))
                    .log("event=store_recovering");
        } else if (said.recovering() && !now.recovering()) {
            LOG.atInfo()
                    .addKeyValue("applied", status.appliedIndex())
                    .addKeyValue("what", quoted("this member votes again"))
                    .log("event=store_recovered");
        }
        if (now.impaired() && !said.impaired()) {
            LOG.atWarn()
                    .addKeyValue("what", quoted("the disk is slow or full; another member should lead"))
                    .log("event=disk_impaired");
        } else if (said.impaired() && !now.impaired()) {
            LOG.info("event=disk_sound");
        }
        said = now;
    }
}
