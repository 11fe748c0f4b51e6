/** The controllers alone: their protocols, members, disks and snapshots, under faults and load. */
package io.mqcontroller.it.scenario.controllers;
