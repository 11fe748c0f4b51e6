/** The clients of the reference application, which docs/reference-application.md describes. */
@NullMarked
package io.mqcontroller.it.driver.application;

import org.jspecify.annotations.NullMarked;
