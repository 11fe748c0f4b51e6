/** Tests the chart {@code rocketmq} on the cluster that {@code src/test/kubernetes/with-cluster} starts. */
package io.mqcontroller.it.kubernetes;
