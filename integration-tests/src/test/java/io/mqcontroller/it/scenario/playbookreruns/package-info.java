/** Repeated runs of the playbook after errors, interruptions and losses. */
@NullMarked
package io.mqcontroller.it.scenario.playbookreruns;

import org.jspecify.annotations.NullMarked;
