/** The drone, which joins a run, prepares its test, and reports results and health. */
@NullMarked
package io.orcastrike.core.internal.drone;

import org.jspecify.annotations.NullMarked;
