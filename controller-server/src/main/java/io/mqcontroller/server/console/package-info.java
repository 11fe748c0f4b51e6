/**
 * The web console: its files, its sessions, and the API that the page polls.
 *
 * <p>{@code Console} is the HTTP side of the controller that the browser reaches. It forwards each call to the leader's
 * {@code ConsoleApi}, whose thread ({@code console}) owns the cursors and the charts. Imports {@code http}, {@code members},
 * {@code controller}, {@code wire.json} and Jackson.
 */
package io.mqcontroller.server.console;
