/** Writes the support bundle, with the diagnostics of the controllers and of the brokers' agents. */
@NullMarked
package io.mqcontroller.mqctl.debug;

import org.jspecify.annotations.NullMarked;
