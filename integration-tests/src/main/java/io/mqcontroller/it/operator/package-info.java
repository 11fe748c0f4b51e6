/** The tools of an operator: {@code mqctl}, {@code mqadmin}, Prometheus. */
package io.mqcontroller.it.operator;
