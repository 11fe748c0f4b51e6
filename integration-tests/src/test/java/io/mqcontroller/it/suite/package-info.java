/** Prepares the test suites, checks that they cover every test, and keeps the evidence of their failures. */
@NullMarked
package io.mqcontroller.it.suite;

import org.jspecify.annotations.NullMarked;
