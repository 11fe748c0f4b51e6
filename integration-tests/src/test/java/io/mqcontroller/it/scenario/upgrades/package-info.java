/** Upgrades and mixed releases of clusters that already run in controller mode. */
package io.mqcontroller.it.scenario.upgrades;
