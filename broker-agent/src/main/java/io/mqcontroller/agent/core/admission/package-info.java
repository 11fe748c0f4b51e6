/**
 * Decides when the requests of clients are served, held, forwarded or rejected.
 *
 * <p>Pure, like the rest of the core. The caller serialises all calls, and passes a monotonic time.
 */
@NullMarked
package io.mqcontroller.agent.core.admission;

import org.jspecify.annotations.NullMarked;
