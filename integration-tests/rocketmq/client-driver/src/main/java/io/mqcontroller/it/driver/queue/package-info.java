/** The command that works on one queue of one broker, without a name server. */
package io.mqcontroller.it.driver.queue;
