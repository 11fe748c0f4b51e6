/** RocketMQ's deployment document for controller mode, followed on machines of their own. */
@NullMarked
package io.mqcontroller.it.scenario.deployment;

import org.jspecify.annotations.NullMarked;
