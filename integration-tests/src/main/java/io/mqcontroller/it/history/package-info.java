/** What clients saw: sends with their outcomes, deliveries, and the messages that could be read. Pure: no threads, clocks or I/O. */
@NullMarked
package io.mqcontroller.it.history;

import org.jspecify.annotations.NullMarked;
