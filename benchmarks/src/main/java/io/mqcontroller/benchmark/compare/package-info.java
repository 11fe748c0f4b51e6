/** Compares what a producer sees of faults in three replicas: with the agent, with Apache's controller, and in DLedger mode. */
@NullMarked
package io.mqcontroller.benchmark.compare;

import org.jspecify.annotations.NullMarked;
