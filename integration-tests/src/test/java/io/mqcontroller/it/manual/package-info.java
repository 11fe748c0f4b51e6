/** Runs the procedures of the manual, with the commands that its pages give. */
@NullMarked
package io.mqcontroller.it.manual;

import org.jspecify.annotations.NullMarked;
