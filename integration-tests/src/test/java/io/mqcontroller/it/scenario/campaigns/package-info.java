/**
 * Whole clusters under faults that a seed draws: {@link Plan} is pure and says what a run consists of, {@link Campaign} does it with
 * real processes and looks whether all promises were kept.
 */
package io.mqcontroller.it.scenario.campaigns;
