/** The replication of the commit log, of broker metadata and of consumer offsets. */
package io.mqcontroller.it.scenario.replication;
