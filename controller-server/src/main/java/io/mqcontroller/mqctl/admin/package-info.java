/** A blocking client for the requests of {@code mqadmin}, which every kind of broker and the name servers serve. */
@NullMarked
package io.mqcontroller.mqctl.admin;

import org.jspecify.annotations.NullMarked;
