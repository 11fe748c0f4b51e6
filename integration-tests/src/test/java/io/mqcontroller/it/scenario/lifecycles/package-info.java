/**
 * The lifecycle campaign on real processes: what operators do to a group over months, judged by what consumers receive.
 * {@link LifecyclePlan} is pure; {@link LifecycleRun} carries a plan out.
 */
package io.mqcontroller.it.scenario.lifecycles;
