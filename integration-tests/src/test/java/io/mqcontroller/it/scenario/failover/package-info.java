/** Elections, leases and role switches, with and without the agent. */
package io.mqcontroller.it.scenario.failover;
