/** Lost machines and zones, overloaded machines, wrong clocks, and restores from a backup. */
package io.mqcontroller.it.scenario.disasters;
