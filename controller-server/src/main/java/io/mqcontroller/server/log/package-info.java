/** The daemon's log as text and as JSON. Runs on whatever thread logs. Imports Logback and Jackson, and nothing of the daemon. */
package io.mqcontroller.server.log;
