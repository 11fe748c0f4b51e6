/**
 * The web console: its files, its sessions, and the API that the page polls.
 *
 * <p>{@link io.mqcontroller.server.console.Console} is the HTTP side of the controller that the browser reaches. It forwards each call to the leader's {@link
 * io.mqcontroller.server.console.ConsoleApi}, whose thread ({@code console}) owns the cursors and the charts. Imports {@code http}, {@code members}, {@code controller},
 * {@code wire.json} and Jackson.
 */
@NullMarked
package io.mqcontroller.server.console;

import org.jspecify.annotations.NullMarked;
