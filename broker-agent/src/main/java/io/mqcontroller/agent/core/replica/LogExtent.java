package io.mqcontroller.agent.core.replica;

/**
 * Tells which part of the log a replica holds, and how safely. Elections go by it.
 *
 * @param minOffset where the log begins
 * @param durableOffset up to here the log is on the disk: after no crash or power cut does it end earlier
 * @param backlogOffset no message before it is both unconsumed and unexpired
 * @param tailKept the last start lost no unflushed message that the replica had confirmed
 */
public record LogExtent(long minOffset, long durableOffset, long backlogOffset, boolean tailKept) {}
