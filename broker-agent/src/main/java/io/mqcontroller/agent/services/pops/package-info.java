/** Reads the records of pop consumption, and keeps a wrong clock from holding up the return of popped messages. */
@NullMarked
package io.mqcontroller.agent.services.pops;

import org.jspecify.annotations.NullMarked;
