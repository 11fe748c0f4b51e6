/** Broker stores after crashes and power cuts, on full disks and on wrong volumes. */
package io.mqcontroller.it.scenario.stores;
