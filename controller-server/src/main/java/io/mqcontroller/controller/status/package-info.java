/**
 * Builds the status of each group from replicated state and liveness, and keeps the view of all groups current.
 *
 * <p>Owned by the controller loop. Imports {@code mastership} and what lies below it.
 */
package io.mqcontroller.controller.status;
