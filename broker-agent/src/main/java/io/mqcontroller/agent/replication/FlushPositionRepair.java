package io.mqcontroller.agent.replication;

import org.apache.rocketmq.common.message.MessageExt;
import org.apache.rocketmq.store.DefaultMessageStore;
import org.apache.rocketmq.store.MappedFileQueue;
import org.apache.rocketmq.store.PutMessageResult;
import org.apache.rocketmq.store.hook.PutMessageHook;
import org.apache.rocketmq.store.logfile.MappedFile;

/**
 * Moves RocketMQ's flush position back into the commit log. A flush that overlaps a truncation stores its old position again, at any
 * later time. RocketMQ then takes new messages for flushed, or finds no file at that position and never flushes again.
 */
record FlushPositionRepair(DefaultMessageStore store) implements PutMessageHook {
    /** For any thread. It only marks bytes as unflushed, so a race costs a flush at most. */
    void run() {
        MappedFileQueue files = store.getCommitLog().getMappedFileQueue();
        // Read first: a correct position is never beyond an end that is read later.
        long flushed = files.getFlushedWhere();
        MappedFile first = files.getFirstMappedFile();
        MappedFile last = files.getLastMappedFile();
        if (first == null || last == null) {
            return;
        }
        if (flushed < first.getFileFromOffset()) {
            files.setFlushedWhere(first.getFileFromOffset());
        } else if (flushed > last.getFileFromOffset() + last.getWrotePosition()) {
            last.setFlushedPosition(0);
            files.setFlushedWhere(last.getFileFromOffset());
        }
    }

    @Override
    public String hookName() {
        return "repair flush position";
    }

    @Override
    public PutMessageResult executeBeforePutMessage(MessageExt message) {
        run();
        return null;
    }
}
