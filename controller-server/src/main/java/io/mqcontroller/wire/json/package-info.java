/** Writes protobuf messages as JSON, for {@code mqctl} and the console. */
@NullMarked
package io.mqcontroller.wire.json;

import org.jspecify.annotations.NullMarked;
