/** Judges what a broker measures of its sends and its disk. Pure, and not thread safe. Imports only Java. */
@NullMarked
package io.mqcontroller.agent.core.health;

import org.jspecify.annotations.NullMarked;
