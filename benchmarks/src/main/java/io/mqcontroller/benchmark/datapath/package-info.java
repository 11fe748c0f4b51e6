/** Measures the data path of real brokers with and without the agent; {@code benchmarks/README.md} describes the method. */
package io.mqcontroller.benchmark.datapath;
