/** Measures whether sends and deliveries succeed and a promotion would work. Samples on the thread {@code mqagent-health}, and tries addresses on others. */
@NullMarked
package io.mqcontroller.agent.health;

import org.jspecify.annotations.NullMarked;
