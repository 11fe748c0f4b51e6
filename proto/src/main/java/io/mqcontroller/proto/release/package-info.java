/** States which formats and peers this release is compatible with. */
package io.mqcontroller.proto.release;
