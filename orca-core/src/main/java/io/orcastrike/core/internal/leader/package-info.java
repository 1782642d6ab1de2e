/**
 * The leader of a run: forms a team, merges its results, reaches the verdict and feeds the sinks.
 */
@NullMarked
package io.orcastrike.core.internal.leader;

import org.jspecify.annotations.NullMarked;
