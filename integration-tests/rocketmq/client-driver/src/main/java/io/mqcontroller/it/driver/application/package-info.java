/** The clients of the reference application, which integration-tests/README.md describes. */
@NullMarked
package io.mqcontroller.it.driver.application;

import org.jspecify.annotations.NullMarked;
