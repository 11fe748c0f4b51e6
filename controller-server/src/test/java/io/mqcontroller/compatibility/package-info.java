/** Checks the interfaces that are defined by files of the checkout, such as charts and launchers, against golden files. */
@NullMarked
package io.mqcontroller.compatibility;

import org.jspecify.annotations.NullMarked;
