/** {@code mqctl group rebuild}: gives a slave an empty store, through its agent or on its own machine. */
@NullMarked
package io.mqcontroller.mqctl.group.rebuild;

import org.jspecify.annotations.NullMarked;
