/** Collects a broker's logs, settings and threads for {@code mqctl debug bundle}, without secrets and messages. */
@NullMarked
package io.mqcontroller.agent.health.diagnostics;

import org.jspecify.annotations.NullMarked;
