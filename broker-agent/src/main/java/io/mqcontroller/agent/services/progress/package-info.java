/** Holds the positions of the broker's services, and saves none before the commit log that it covers is synced. */
@NullMarked
package io.mqcontroller.agent.services.progress;

import org.jspecify.annotations.NullMarked;
