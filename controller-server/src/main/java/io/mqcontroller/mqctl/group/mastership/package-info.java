/** Changes masters: elections, switchovers, balancing and pauses, with their forecasts. */
package io.mqcontroller.mqctl.group.mastership;
