/** Helps the tests of the agent's packages to compare their formats with golden files. */
@NullMarked
package io.mqcontroller.agent.compatibility;

import org.jspecify.annotations.NullMarked;
