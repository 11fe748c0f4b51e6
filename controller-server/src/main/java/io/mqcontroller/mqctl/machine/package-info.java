/** {@code mqctl drain}, {@code undrain} and {@code machines}. The leader decides what may stop; these commands ask, wait and report. */
@NullMarked
package io.mqcontroller.mqctl.machine;

import org.jspecify.annotations.NullMarked;
