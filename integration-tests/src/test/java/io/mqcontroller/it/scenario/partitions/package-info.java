/** Network partitions between brokers and controllers, and the virtual IP. */
package io.mqcontroller.it.scenario.partitions;
