/** Holds what the commands about broker groups share: it fetches the groups from the leader, and words their phases and losses. */
package io.mqcontroller.mqctl.group;
