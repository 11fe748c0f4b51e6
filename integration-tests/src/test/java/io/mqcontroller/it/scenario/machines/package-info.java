/** The routine work on a cluster's machines, under load. */
@NullMarked
package io.mqcontroller.it.scenario.machines;

import org.jspecify.annotations.NullMarked;
