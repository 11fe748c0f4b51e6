/** The load that clients put on brokers while a scenario runs. The tests add loads for controllers. */
@NullMarked
package io.mqcontroller.it.load;

import org.jspecify.annotations.NullMarked;
