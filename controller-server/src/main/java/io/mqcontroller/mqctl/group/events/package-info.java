/** Lists and follows the history of events. */
package io.mqcontroller.mqctl.group.events;
