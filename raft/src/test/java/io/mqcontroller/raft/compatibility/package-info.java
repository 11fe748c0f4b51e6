/** Checks the previous release's interface and all releases' stores. The other modules use these classes through the test jar. */
@NullMarked
package io.mqcontroller.raft.compatibility;

import org.jspecify.annotations.NullMarked;
