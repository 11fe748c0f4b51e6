/** The work that a healthy or idle group does. */
package io.mqcontroller.it.scenario.cost;
