/**
 * The leader of a run: forms a team, merges what it sends, reaches the verdict and feeds the sinks.
 */
@NullMarked
package io.orcastrike.core.internal.leader;

import org.jspecify.annotations.NullMarked;
