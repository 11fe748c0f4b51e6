/** The web console in Chromium. */
@NullMarked
package io.mqcontroller.it.scenario.console;

import org.jspecify.annotations.NullMarked;
