/** Judges the recommended settings by what the reference application sees. */
@NullMarked
package io.mqcontroller.it.scenario.application;

import org.jspecify.annotations.NullMarked;
