/** Clusters that the playbook installs, through faults, an upgrade and growth. */
@NullMarked
package io.mqcontroller.it.scenario.playbook;

import org.jspecify.annotations.NullMarked;
