/** The scenarios: real controllers, brokers and clients under faults. Each package below this one is a nightly shard. */
package io.mqcontroller.it.scenario;
