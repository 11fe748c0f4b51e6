/** RocketMQ's proxies and gRPC clients around a test cluster. They need a build with {@code -Dit.features}, Node.js and npm. */
package io.mqcontroller.it.grpc;
