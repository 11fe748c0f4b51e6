/** {@code mqctl group add} and {@code retire}. They derive each step from the brokers' state, so they can be repeated at any point. */
@NullMarked
package io.mqcontroller.mqctl.group.scaling;

import org.jspecify.annotations.NullMarked;
