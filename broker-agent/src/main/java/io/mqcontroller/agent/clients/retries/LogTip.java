package io.mqcontroller.agent.clients.retries;

import org.jspecify.annotations.NullMarked;

/** Tells where a broker's commit log ends, and in which epoch. Whatever a master stores later lies behind that, or in a later epoch. */
@NullMarked
public record LogTip(int epoch, long end) {}
