/**
 * Decides whether a request is served, held, forwarded or rejected. {@link io.mqcontroller.agent.clients.decide.RequestKind} is the table
 * of requests, and {@link io.mqcontroller.agent.clients.decide.AdmissionQueue} applies it.
 *
 * <p>Pure. The caller serialises all calls, and passes a monotonic time.
 */
@NullMarked
package io.mqcontroller.agent.clients.decide;

import org.jspecify.annotations.NullMarked;
