/** Runs the reference application, its cluster and its events, on the test's thread. See integration-tests/README.md. */
@NullMarked
package io.mqcontroller.it.application;

import org.jspecify.annotations.NullMarked;
