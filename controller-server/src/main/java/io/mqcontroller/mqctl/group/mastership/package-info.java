/** Changes masters: elections, switchovers, drains, balancing and pauses, with their forecasts. */
package io.mqcontroller.mqctl.group.mastership;
