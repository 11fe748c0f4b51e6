/**
 * Makes the {@link io.mqcontroller.agent.clients.admission.Call} of a request, and drives the queue in which it waits until it can start
 * or its deadline passes. Also rejects the administrative requests of callers that may not weaken the broker.
 */
package io.mqcontroller.agent.clients.admission;
