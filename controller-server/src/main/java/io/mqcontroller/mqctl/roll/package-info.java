/** {@code mqctl roll}: rolling restarts of brokers and controllers, driven by the command's own thread. */
package io.mqcontroller.mqctl.roll;
