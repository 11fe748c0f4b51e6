/** Marks free text in log events, and keeps repeated events from flooding a log. Imports the JDK alone. */
@NullMarked
package io.mqcontroller.shared.log;

import org.jspecify.annotations.NullMarked;
