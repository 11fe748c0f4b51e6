/** The checker of message histories with its rules and reports, and further checks of a run. All but {@code Headroom} are pure. */
@NullMarked
package io.mqcontroller.it.check;

import org.jspecify.annotations.NullMarked;
