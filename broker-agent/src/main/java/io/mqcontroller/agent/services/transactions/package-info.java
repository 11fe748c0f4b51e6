/** Asks producers for the outcomes of open transactions, on the thread of RocketMQ's transaction check. */
package io.mqcontroller.agent.services.transactions;
