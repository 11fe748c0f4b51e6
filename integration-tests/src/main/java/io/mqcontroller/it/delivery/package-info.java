/** The history of the reference application, and its checker. Pure: no threads, clocks or I/O. */
@NullMarked
package io.mqcontroller.it.delivery;

import org.jspecify.annotations.NullMarked;
