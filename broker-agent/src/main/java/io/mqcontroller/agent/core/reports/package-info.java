/** Holds the pure parts of what a broker measures: the outcomes of sends, and the estimates for its long steps. */
package io.mqcontroller.agent.core.reports;
