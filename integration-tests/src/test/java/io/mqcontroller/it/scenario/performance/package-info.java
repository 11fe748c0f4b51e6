/** The work that a healthy or idle group does, and failovers under a heavy load. */
package io.mqcontroller.it.scenario.performance;
