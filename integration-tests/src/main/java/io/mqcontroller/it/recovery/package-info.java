/** Measures how an application that never backs off recovers from an event. The failover benchmark and the process tests share it. */
@NullMarked
package io.mqcontroller.it.recovery;

import org.jspecify.annotations.NullMarked;
