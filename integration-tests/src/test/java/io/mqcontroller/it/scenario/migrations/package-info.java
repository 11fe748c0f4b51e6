/** Migrations of existing RocketMQ clusters to these controllers, and their rollback. */
package io.mqcontroller.it.scenario.migrations;
