package io.mqcontroller.mqctl.security;

import org.jspecify.annotations.NullMarked;

/**
 * Names a broker group whose files are being written.
 *
 * @param directory the name of its directory in {@code --out}
 */
@NullMarked
record BrokerGroup(String cluster, String name, String directory, ConfigTemplate template) {}
