/** Measures what running processes cost: CPU time, wake-ups and system calls. All benchmarks may use it. */
@NullMarked
package io.mqcontroller.benchmark.usage;

import org.jspecify.annotations.NullMarked;
