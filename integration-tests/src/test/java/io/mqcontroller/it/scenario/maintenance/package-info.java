/** The manual's upgrade and maintenance, on machines of their own. */
@NullMarked
package io.mqcontroller.it.scenario.maintenance;

import org.jspecify.annotations.NullMarked;
