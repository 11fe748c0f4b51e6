/** Authentication, authorization and TLS of controllers and brokers. */
package io.mqcontroller.it.scenario.security;
