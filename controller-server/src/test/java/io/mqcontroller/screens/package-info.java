/** Drives real controllers into seeded states, and compares what {@code mqctl}, the metrics and the console say about them. */
@NullMarked
package io.mqcontroller.screens;

import org.jspecify.annotations.NullMarked;
