/** Changes which replicas a group has, and compares and repairs their logs. */
package io.mqcontroller.mqctl.group.replicas;
