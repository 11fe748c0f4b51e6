/** Defines what a role change and a truncation ask of each kind of state that is replicated beside the commit log. */
@NullMarked
package io.mqcontroller.agent.rocketmq.state;

import org.jspecify.annotations.NullMarked;
