package io.mqcontroller.agent.metadata;

/**
 * The master whose tables a slave copies.
 *
 * @param answers whether it has answered the last question; not yet, just after an election
 * @param knowsAllTables false for an unmodified broker, once it has responded
 */
public record FollowedMaster(String address, boolean answers, boolean knowsAllTables) {}
