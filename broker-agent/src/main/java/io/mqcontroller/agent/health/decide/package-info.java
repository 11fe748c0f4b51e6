/** Judges what a broker measures of its sends, its connections and its disk. Pure, and not thread safe. */
@NullMarked
package io.mqcontroller.agent.health.decide;

import org.jspecify.annotations.NullMarked;
