/** Computes the load: when iterations are due, and which drone, scenario and row each gets. */
@NullMarked
package io.orcastrike.core.internal.load;

import org.jspecify.annotations.NullMarked;
