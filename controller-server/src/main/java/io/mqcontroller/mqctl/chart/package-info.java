/** Prepares a release of a Helm chart, in a Job that runs before the release's other objects are written. It uses one thread. */
@NullMarked
package io.mqcontroller.mqctl.chart;

import org.jspecify.annotations.NullMarked;
