/** Simulates thousands of clients in one process. */
@NullMarked
package io.mqcontroller.it.driver.crowd;

import org.jspecify.annotations.NullMarked;
