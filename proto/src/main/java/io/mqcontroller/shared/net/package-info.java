/** Parses addresses and their ranges, probes ports, and reads the names and the role in a certificate. */
package io.mqcontroller.shared.net;
