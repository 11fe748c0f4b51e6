/**
 * Keeps a repeated request from taking effect twice. It remembers earlier attempts, finds the copy that a lost attempt has stored, and
 * settles the calls that a killed master left open.
 */
package io.mqcontroller.agent.clients.retries;
