/** Checks docs/applications.md against the applications in {@code examples}, and runs them as processes. */
@NullMarked
package io.mqcontroller.it.scenario.examples;

import org.jspecify.annotations.NullMarked;
