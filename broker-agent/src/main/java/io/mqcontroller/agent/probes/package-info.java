/** Serves a broker's HTTP probes, on threads of its own. It imports {@code core} and {@code runtime}. */
package io.mqcontroller.agent.probes;
