/** Words counts and finds similar names, for the messages of all programs. */
package io.mqcontroller.shared.text;
