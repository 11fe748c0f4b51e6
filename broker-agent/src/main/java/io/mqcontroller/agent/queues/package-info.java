/**
 * Reads, writes, compares and rebuilds consume queues, in files or in RocksDB.
 *
 * <p>In this package and those below it, an offset counts the messages of a queue, and a position counts the bytes of the commit log.
 */
package io.mqcontroller.agent.queues;
