package io.mqcontroller.raft.node;

import static io.mqcontroller.shared.log.Quoted.quoted;

import io.mqcontroller.raft.core.Event;
import io.mqcontroller.raft.log.DiskFullException;
import io.mqcontroller.raft.log.DiskReserve;
import java.io.IOException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Watches the free room on the disk, and tells the core when it runs out: it looks once a second, and whenever a write
 * finds none. Such a write took no effect; it is tried again until it is done, for what the core asked to be durable
 * has to become so. Meanwhile this member neither votes nor acknowledges. Owned by the disk thread.
 */
final class DiskRoom {
    private static final Logger LOG = LoggerFactory.getLogger(DiskRoom.class);
    private static final long LOOK_AFTER_MS = 1_000;
    private static final long GROW_AFTER_MS = 50;
    private static final long TRY_AGAIN_AFTER_MS = 100;

    private final DiskReserve reserve;
    private final Mailbox mailbox;
    private boolean full;

    DiskRoom(DiskReserve reserve, Mailbox mailbox) {
        this.reserve = reserve;
        this.mailbox = mailbox;
    }

    /** How long the disk thread may wait for work before the next {@link #look}. */
    long nextLookMs() {
        return reserve.isKept() || !reserve.hasRoom() ? LOOK_AFTER_MS : GROW_AFTER_MS;
    }

    void look() {
        if (!reserve.isKept()) {
            if (reserve.hasRoom()) {
                growReserve();
            } else {
                becomeFull("there is no disk space for the reserve");
            }
        } else if (!full && reserve.isRunningOut()) {
            becomeFull("little disk space is left");
        } else if (full && reserve.hasRoom()) {
            full = false;
            LOG.atInfo().addKeyValue("usable_bytes", reserve.usableBytes()).log("event=disk_has_room");
            mailbox.offer(new Input.Happened(new Event.DiskHasRoom()));
        }
    }

    private void growReserve() {
        try {
            reserve.grow();
        } catch (IOException failed) {
            becomeFull("the reserve could not be created: " + failed.getMessage());
        }
    }

    private void becomeFull(String why) {
        if (!full) {
            full = true;
            LOG.atError()
                    .addKeyValue("usable_bytes", reserve.usableBytes())
                    .addKeyValue("why", quoted(why))
                    .addKeyValue("now", quoted("new changes are rejected until disk space is freed"))
                    .log("event=disk_full");
            mailbox.offer(new Input.Happened(new Event.DiskFull()));
        }
    }

    /** A write; tried again as a whole if there was no room for it. */
    interface Write<T> {
        T now() throws IOException;
    }

    /**
     * Repeats a write until there is room for it, however long that takes.
     *
     * @throws DiskFullException if the node is closed meanwhile
     */
    <T> T insist(Write<T> write) throws IOException, InterruptedException {
        while (true) {
            try {
                return write.now();
            } catch (DiskFullException noRoom) {
                if (mailbox.isClosed()) {
                    throw noRoom;
                }
                becomeFull(noRoom.getMessage());
                reserve.free();
                Thread.sleep(TRY_AGAIN_AFTER_MS);
            }
        }
    }
}
