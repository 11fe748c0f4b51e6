/** Words counts for the messages of all programs. */
package io.mqcontroller.shared.text;
