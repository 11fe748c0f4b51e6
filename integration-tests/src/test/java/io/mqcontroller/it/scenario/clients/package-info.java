/** What producers and consumers see while roles change. */
package io.mqcontroller.it.scenario.clients;
