/** Writes the store of a broker that has run for months, without RocketMQ's classes. */
package io.mqcontroller.aged;
