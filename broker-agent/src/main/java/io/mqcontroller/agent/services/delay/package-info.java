/** Keeps the delay levels from delivering early, and from saving progress that the commit log does not cover. */
@NullMarked
package io.mqcontroller.agent.services.delay;

import org.jspecify.annotations.NullMarked;
