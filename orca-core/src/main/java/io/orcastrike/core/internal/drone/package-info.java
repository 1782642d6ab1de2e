/**
 * The drone: prepares a test, starts its iterations when they are due, and reports its own health.
 */
@NullMarked
package io.orcastrike.core.internal.drone;

import org.jspecify.annotations.NullMarked;
