/** RocketMQ's proxies and gRPC clients around a test cluster. They need a build with {@code -Pproxy}, Node.js and npm. */
package io.mqcontroller.it.grpc;
