/** The launchers, their JVM settings and startup checks, and the agent's jar. */
package io.mqcontroller.it.scenario.launchers;
