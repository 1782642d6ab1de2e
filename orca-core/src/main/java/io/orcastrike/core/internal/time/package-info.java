/** A clock for Orca's own tests that ignores pauses of the JVM. */
@NullMarked
package io.orcastrike.core.internal.time;

import org.jspecify.annotations.NullMarked;
