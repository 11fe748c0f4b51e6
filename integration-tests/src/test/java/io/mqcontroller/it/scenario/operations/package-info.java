/** The operator's tools: {@code mqctl}, {@code mqadmin} and Prometheus. */
package io.mqcontroller.it.scenario.operations;
