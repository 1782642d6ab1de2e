/** Runs probes, and keeps their series and the costs of an iteration. */
@NullMarked
package io.orcastrike.core.internal.probe;

import org.jspecify.annotations.NullMarked;
