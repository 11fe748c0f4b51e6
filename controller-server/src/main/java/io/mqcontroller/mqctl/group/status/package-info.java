/** Lists, describes and checks groups, as text and as JSON. */
package io.mqcontroller.mqctl.group.status;
