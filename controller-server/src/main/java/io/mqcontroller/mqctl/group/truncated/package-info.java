/** {@code mqctl group truncated}: lists losses, and reads and resends saved messages through the leader. */
package io.mqcontroller.mqctl.group.truncated;
