/** Checks that a release's interfaces are still there. The other modules use these classes through the test jar. */
@NullMarked
package io.mqcontroller.raft.compatibility;

import org.jspecify.annotations.NullMarked;
