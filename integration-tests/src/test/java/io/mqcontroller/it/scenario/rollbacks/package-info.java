/** The manual's rollbacks and migrations, on machines of their own. */
@NullMarked
package io.mqcontroller.it.scenario.rollbacks;

import org.jspecify.annotations.NullMarked;
