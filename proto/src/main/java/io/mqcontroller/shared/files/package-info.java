/** Writes files so that they survive a power cut, and inspects mounts and open files. Imports the JDK alone. */
@NullMarked
package io.mqcontroller.shared.files;

import org.jspecify.annotations.NullMarked;
