/** The operator's tools: {@code mqctl}, {@code mqadmin}, the console and Prometheus. */
package io.mqcontroller.it.scenario.operations;
