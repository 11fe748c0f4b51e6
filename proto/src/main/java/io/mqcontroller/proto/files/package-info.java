/** Writes files so that they survive a power cut. Imports the JDK alone. */
@NullMarked
package io.mqcontroller.proto.files;

import org.jspecify.annotations.NullMarked;
