/** Plays a library: the faults, and stand-ins for what surrounds the application. */
@NullMarked
package io.orcastrike.benchmarks.diagnosis.faults;

import org.jspecify.annotations.NullMarked;
