/** Owns the commands that write certificates and the files of a secured cluster. */
package io.mqcontroller.mqctl.security;
